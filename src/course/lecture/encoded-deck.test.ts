import { expect, it } from 'vitest';
import { decksElement, decksInElement, splitPage } from './encoded-deck.ts';

const hostileDeck = {
  name: 'a.pdf',
  type: 'application/pdf',
  base64: '',
  pages: [{ title: '</script>', text: '<!--', aspect: 1 }],
};

it('takes decks out of a page whatever their text, and finds none in an element that is cut off', () => {
  const element = decksElement([hostileDeck]);
  expect(splitPage(`before${element}after</script>`)).toEqual({
    rest: 'beforeafter</script>',
    decks: [hostileDeck],
  });
  expect(splitPage(`before${element.slice(0, -20)}`)).toEqual({ rest: 'before', decks: [] });
  expect(splitPage('<script></script>')).toBeUndefined();
});

it('skips what is not a deck', () => {
  expect([JSON.stringify([{ name: 'b' }, hostileDeck]), '{}', '['].map(decksInElement)).toEqual([
    [hostileDeck],
    [],
    [],
  ]);
});
