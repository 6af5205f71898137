import { expect, it } from 'vitest';
import type { LinkFixture } from '../../../tools/release/fixtures.ts';
import { observe } from '../../../tools/release/observe.ts';
import { fixture, openLink, releasesWith } from '../../../tools/release/test-support.ts';

it.each(releasesWith('figure-run-links'))(
  'a what-if in a figure’s own run of %s opens the same moment',
  async (release) => {
    const links = fixture<LinkFixture[]>(release, 'figure-run-links');
    expect(links.length).toBeGreaterThan(50);
    for (const [link, seen] of links) {
      const { lessonPlayer, warning } = await openLink(link);
      expect.soft([observe(lessonPlayer.player), warning], link).toEqual([seen, undefined]);
    }
  },
);
