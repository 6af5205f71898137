/** The children and text that React has written, whatever a translator has since made of them. */

/** A string is an element's only child, for which React keeps no node. */
const children = new WeakMap<Node, (Node | string)[]>();
const parents = new WeakMap<Node, Node>();
const texts = new WeakMap<Node, string>();

export const renderedParent = (node: Node): Node | undefined => parents.get(node);

/** Elements, and a string for each text node. */
export const renderedChildren = (parent: Node): readonly (Element | string)[] =>
  (children.get(parent) ?? []).map((child) =>
    typeof child === 'string' || child instanceof Element ? child : texts.get(child)!,
  );

export const hasRenderedText = (parent: Node): boolean =>
  renderedChildren(parent).some((child) => typeof child === 'string');

export function recordRemoval(child: Node): void {
  const parent = parents.get(child);
  const siblings = parent && children.get(parent);
  siblings?.splice(siblings.indexOf(child), 1);
  parents.delete(child);
}

export function recordInsertion(parent: Node, child: Node, before: Node | null): void {
  recordRemoval(child);
  if (child instanceof Text && !texts.has(child)) texts.set(child, child.data);
  const siblings = children.get(parent);
  if (siblings) siblings.splice(before ? siblings.indexOf(before) : siblings.length, 0, child);
  else children.set(parent, [child]);
  parents.set(child, parent);
}

export function recordValue(node: Node, text: string): void {
  texts.set(node, text);
}

export function recordOnlyText(parent: Node, text: string): void {
  for (const child of children.get(parent) ?? []) if (typeof child !== 'string') parents.delete(child);
  children.set(parent, text === '' ? [] : [text]);
}
