# Publishes this project with GitHub Pages. Before the first push:
# 1. Commit Parley's tarball (parley-VERSION.tgz) beside parley.json, at the top of the repository.
# 2. Set Settings > Pages > Source to "GitHub Actions".
name: Pages

on:
  push:
    branches: [main, master]
  workflow_dispatch:

permissions:
  contents: read
  pages: read

# A deployment that has begun is allowed to finish.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      - id: pages
        uses: actions/configure-pages@v6
      # Parley is not on npm, so it must never be installed by name.
      - name: Install Parley
        run: |
          set -- ./parley-*.tgz
          if [ "$#" -ne 1 ] || [ ! -f "$1" ]; then
            echo "::error::Commit exactly one parley-VERSION.tgz beside parley.json. Take it from a release of Parley, or run npm ci and npm pack in a checkout."
            exit 1
          fi
          npm install --prefix . --no-save --no-audit "parley@file:$1"
      - name: Build the site
        run: node_modules/.bin/parley build . --out site --base-url "$BASE_URL"
        env:
          BASE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
