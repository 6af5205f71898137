import { expect, it } from 'vitest';
import { withVoting } from './voting.ts';

it('adds a page for joining, which names the server and is not cached', () => {
  const site = withVoting(
    new Map([
      ['index.html', '<head></head>'],
      ['offline.js', 'self.parleyFiles=[];'],
    ]),
  );
  expect(site.get('join.html')).toContain('parley-class');
  expect(String(site.get('offline.js')).match(/\w+\.html/g)).toEqual(['index.html']);
});
