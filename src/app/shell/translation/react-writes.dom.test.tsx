// @vitest-environment dom
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { handleReactWrites } from './react-writes.ts';

/** The members that the built React calls. */
interface ReactWrites {
  reactInsert(child: Node, before?: Node): void;
  reactRemove(child: Node): void;
  reactValue: string;
  reactText: string;
}
const write = (node: Node): ReactWrites => node as unknown as ReactWrites;
const text = (data: string): Text => document.createTextNode(data);

function render(tag: string, ...children: readonly Node[]): HTMLElement {
  const element = document.createElement(tag);
  element.style.display = tag === 'p' ? 'block' : 'inline';
  for (const child of children) write(element).reactInsert(child);
  return element;
}

function sentence() {
  const [round, ending] = [text('1'), text(' wins.')];
  const link = render('a', text('the leader'));
  link.setAttribute('href', '#leader');
  const paragraph = render('p', text('In round '), round, text(', '), link, ending);
  write(document.body).reactInsert(paragraph);
  return { round, link, ending, paragraph };
}

const font = (textContent: string): Node => Object.assign(document.createElement('font'), { textContent });
const nextTask = (): Promise<unknown> => new Promise((done) => setTimeout(done));

beforeEach(handleReactWrites);
afterEach(() => document.body.replaceChildren());

it('writes to React’s own nodes until a translator has changed one', async () => {
  const { round, ending, paragraph } = sentence();
  write(round).reactValue = '2';
  await nextTask();
  expect([round.parentNode, round.data]).toEqual([paragraph, '2']);
  expect(document.documentElement.hasAttribute('data-translated')).toBe(false);
  ending.data = ' gewinnt.';
  await nextTask();
  expect(document.documentElement.hasAttribute('data-translated')).toBe(true);
});

it('restores a whole sentence whose parts were replaced, reordered and copied', async () => {
  const { round, link, ending, paragraph } = sentence();
  link.replaceChildren(font('der'));
  paragraph.replaceChildren(link, font(' gewinnt Runde 1 '), link.cloneNode(true));
  write(round).reactValue = '2';
  write(paragraph).reactInsert(text(' loses.'), ending);
  write(paragraph).reactRemove(ending);
  await nextTask();
  expect([...paragraph.childNodes].map(({ textContent }) => textContent)).toEqual([
    'In round 2, ',
    'the leader',
    ' loses.',
  ]);
});

it('brings back an element that the translation dropped', async () => {
  const { link, paragraph } = sentence();
  paragraph.replaceChildren('Gewonnen.');
  write(link).reactText = 'S2';
  await nextTask();
  expect(paragraph.textContent).toBe('In round 1, S2 wins.');
});

it('discards a first translation that is older than the text', async () => {
  const paragraph = render('p');
  write(paragraph).reactText = 'Play';
  write(document.body).reactInsert(paragraph);
  write(paragraph.firstChild!).reactValue = 'Pause';
  paragraph.replaceChildren(font('Abspielen'));
  await nextTask();
  expect(paragraph.innerHTML).toBe('Pause');
});

it('keeps the focus, and what other code has added', async () => {
  const { round, link, ending, paragraph } = sentence();
  const canvas = paragraph.appendChild(document.createElement('canvas'));
  link.focus();
  ending.replaceWith(font(' gewinnt.'));
  write(round).reactValue = '2';
  await nextTask();
  expect(document.activeElement).toBe(link);
  expect(canvas.parentNode).toBe(paragraph);
});

it('passes a click on a copied link to the original', async () => {
  const { link, ending, paragraph } = sentence();
  ending.replaceWith(font(' gewinnt.'));
  await nextTask();
  const onClick = vi.fn((event: Event) => event.preventDefault());
  link.addEventListener('click', onClick);
  paragraph.appendChild(link.cloneNode(true) as HTMLElement).click();
  expect(onClick).toHaveBeenCalledOnce();
});
