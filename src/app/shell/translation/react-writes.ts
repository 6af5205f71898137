/**
 * Carries out React's changes to text and children, which `tools/vite/react-writes.ts` sends here. They are recorded, and
 * go straight to the DOM until a translator has touched the page. From then on, a changed passage is restored from the record.
 */
import { forwardClick } from './copied-links.ts';
import {
  hasRenderedText,
  recordInsertion,
  recordOnlyText,
  recordRemoval,
  recordValue,
  renderedChildren,
  renderedParent,
} from './rendered-tree.ts';
import { isPhrase, passageAround, reportAsAdded, restoreChildren } from './restore.ts';

let isTranslated = false;
/** Sees only what others change, because the records of React's own changes are discarded. */
const observer = new MutationObserver(detectTranslator);
/** Changed before the first translation arrived, which may therefore be that of an older text. */
const changedEarlier = new WeakSet<Node>();
const changed = new Set<Node>();

/** React owns only some of their children. */
const isShared = (parent: Node): boolean => parent === document.body || parent === document.head;

function altersRenderedText({ type, target, removedNodes }: MutationRecord): boolean {
  if (type === 'characterData') return target.parentNode !== null && hasRenderedText(target.parentNode);
  return removedNodes.length > 0 && hasRenderedText(target);
}

const hasSplitText = (parent: Node): boolean =>
  renderedChildren(parent).some(
    (child, i, all) => typeof child === 'string' && typeof all[i + 1] === 'string',
  );

function detectTranslator(records: readonly MutationRecord[]): void {
  if (!records.some(altersRenderedText)) return;
  isTranslated = true;
  observer.disconnect();
  document.documentElement.toggleAttribute('data-translated', true);
  document.addEventListener('click', forwardClick, true);
  for (const element of document.body.querySelectorAll('*'))
    if (changedEarlier.has(element) || hasSplitText(element)) restoreAfterCommit(element);
}

function restoreAfterCommit(parent: Node): void {
  if (changed.size === 0) queueMicrotask(restorePassages);
  changed.add(parent);
}

function restorePassages(): void {
  // All styles are read before the first change, so that they are computed once.
  const parts = [...new Set([...changed].flatMap(passageAround))].filter((part) => !isShared(part));
  const phrases = parts.filter(isPhrase);
  changed.clear();
  parts.forEach(restoreChildren);
  phrases.forEach(reportAsAdded);
}

/** Applies a recorded change. `displaced` is a child that leaves its position. */
function apply(parent: Node, writeDirectly: () => unknown, displaced?: ChildNode): void {
  // React fills a new element before it attaches it.
  const isNew = !renderedParent(parent) && !parent.isConnected;
  if (isTranslated && !isShared(parent)) {
    displaced?.remove();
    // Layout effects run before the rest of the passage is restored, and need the new children.
    restoreChildren(parent);
    if (!isNew) restoreAfterCommit(parent);
    return;
  }
  writeDirectly();
  if (isNew) return;
  observer.takeRecords();
  changedEarlier.add(parent);
}

/** A translator may have run in the same task as React. */
function catchUp(): void {
  if (!isTranslated) detectTranslator(observer.takeRecords());
}

function insert(this: Node, child: ChildNode, before: Node | null = null): Node {
  catchUp();
  recordInsertion(this, child, before);
  apply(this, () => this.insertBefore(child, before), child);
  return child;
}

function remove(this: Node, child: ChildNode): Node {
  catchUp();
  recordRemoval(child);
  apply(this, () => this.removeChild(child), child);
  return child;
}

function setValue(this: Node, text: string): void {
  catchUp();
  const parent = renderedParent(this);
  // For an element's only text, React writes to whichever text node it finds there.
  if (parent) recordValue(this, text);
  else recordOnlyText(this.parentNode!, text);
  apply(parent ?? this.parentNode!, () => (this.nodeValue = text));
}

function setText(this: Node, text: string): void {
  catchUp();
  recordOnlyText(this, text);
  if (isTranslated) this.textContent = '';
  apply(this, () => (this.textContent = text));
}

/** Must run before React renders anything. Returns a function that ends this. */
export function handleReactWrites(): () => void {
  Object.defineProperties(Node.prototype, {
    reactInsert: { value: insert },
    reactRemove: { value: remove },
    reactValue: { set: setValue },
    reactText: { set: setText },
  });
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  return () => {
    isTranslated = false;
    observer.disconnect();
    document.documentElement.removeAttribute('data-translated');
    document.removeEventListener('click', forwardClick, true);
  };
}
