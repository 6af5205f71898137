# Attaches the files from `npm run release` to the release of a version's tag, once every test has passed.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      - run: npm ci
      - run: npm run release
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: dist-release
          if-no-files-found: error

  # After the build, so that a wrong tag is reported within minutes.
  test:
    needs: build
    uses: ./.github/workflows/test.yml

  # Only this job may write to the repository, and it runs none of the project's code.
  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
      - name: Attach the files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.ref_name }}
          IS_PRERELEASE: ${{ contains(github.ref_name, '-') }}
        # The release exists already if the tag was made on GitHub's page for a new release.
        run: |
          if gh release view "$TAG" > /dev/null 2>&1; then
            gh release upload "$TAG" parley* SHA256SUMS --clobber
          else
            gh release create "$TAG" parley* SHA256SUMS --verify-tag \
              --title "Parley ${TAG#v}" --notes-file notes.md --prerelease="$IS_PRERELEASE"
          fi
