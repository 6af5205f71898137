/** Puts React's text back in place of a translation, so that the browser translates it again. */
import { hasRenderedText, renderedChildren, renderedParent } from './rendered-tree.ts';

/** A translator adds only text and inline HTML. Anything else belongs to other code, such as an editor. */
const mayBeTranslation = (node: Node): boolean =>
  node instanceof Text || (node instanceof HTMLElement && !node.matches('div, canvas, iframe'));

/**
 * Elements stay, and with them their focus and state. Text nodes are new, because Chrome never reads one twice, and
 * adjacent ones are joined, because Firefox may translate each alone.
 */
export function restoreChildren(parent: Node): void {
  for (const node of Array.from(parent.childNodes))
    if (node instanceof Text || (!renderedParent(node) && mayBeTranslation(node))) node.remove();
  let next = parent.firstChild;
  let text: Text | undefined;
  for (const child of renderedChildren(parent)) {
    while (next && !renderedParent(next)) next = next.nextSibling;
    if (typeof child !== 'string') {
      if (child === next) next = next.nextSibling;
      else parent.insertBefore(child, next);
      text = undefined;
    } else if (text) text.appendData(child);
    else text = parent.insertBefore(document.createTextNode(child), next);
  }
}

/** Firefox counts hidden elements as inline, and may drop an inline element from the document. */
const isInline = (node: Node): boolean =>
  node instanceof HTMLElement &&
  (!node.isConnected || /^(inline|none)$/.test(getComputedStyle(node).display));

/** The elements among which a translator may have moved this node's words: the nearest block and its inline content. */
export function passageAround(node: Node): readonly Node[] {
  let block = node;
  while (isInline(block) && renderedParent(block)) block = renderedParent(block)!;
  if (!block.isConnected) return [];
  const passage = [block];
  for (const part of passage)
    for (const child of renderedChildren(part))
      if (typeof child !== 'string' && renderedChildren(child).length > 0 && isInline(child))
        passage.push(child);
  return passage;
}

/** Whether Firefox translates this element in one piece. */
export const isPhrase = (node: Node): boolean =>
  node instanceof HTMLElement &&
  !node.matches('option') &&
  renderedChildren(node).every((child) => typeof child === 'string' || isInline(child)) &&
  [node, ...node.children].some(hasRenderedText);

/**
 * Firefox translates only the nodes that were added, so the whole phrase has to count as added. Unlike `insertBefore`,
 * `moveBefore` keeps the focus and running animations.
 */
export function reportAsAdded(phrase: Node): void {
  const parent: (Node & { moveBefore?(node: Node, before: Node | null): void }) | null = phrase.parentNode;
  parent?.moveBefore?.(phrase, phrase.nextSibling);
}
