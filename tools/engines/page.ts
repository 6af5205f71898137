/** Operates a page as a user does, with real key presses and mouse events. */
import { type BrowserWindow, poll } from './driver.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** In the viewport's px. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** As WebDriver writes them. */
export const KEYS = { end: '\uE010', enter: '\uE007', pageDown: '\uE00F', escape: '\uE00C' } as const;

export const middleOf = ({ left, top, right, bottom }: Box): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
});

type Watched = typeof globalThis & { problems?: string[] };

/** Runs in the page. Classic WebDriver cannot read the console. */
function watchForProblems(): void {
  const problems: string[] = [];
  (globalThis as Watched).problems = problems;
  addEventListener('error', ({ message }) => problems.push(message));
  addEventListener('unhandledrejection', ({ reason }) => problems.push(String(reason)));
  addEventListener('securitypolicyviolation', (event) => problems.push(`refused ${event.blockedURI}`));
  console.error = console.warn = (...parts) => problems.push(parts.join(' '));
}

/** Runs in the page. Finds the first visible match, and returns its box if that is the same in two frames. */
async function restingBox(selector: string, name: string): Promise<Box | undefined> {
  const element = [...document.querySelectorAll(selector)].find(
    (one) =>
      one.getClientRects().length > 0 &&
      (one.getAttribute('aria-label') ?? one.textContent).trim().includes(name),
  );
  const before = JSON.stringify(element?.getBoundingClientRect());
  await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  const box = element?.getBoundingClientRect();
  return JSON.stringify(box) === before ? box : undefined;
}

export class Page {
  readonly window: BrowserWindow;
  private readonly site: string;
  private readonly earlierProblems: string[] = [];

  constructor(window: BrowserWindow, site: string) {
    this.window = window;
    this.site = site;
  }

  /** Calls a function in the page. Its arguments and its result travel as JSON. */
  async run<Args extends unknown[], Result>(
    inPage: (...args: Args) => Result,
    ...args: Args
  ): Promise<Awaited<Result>> {
    // tsx wraps named functions in calls to `__name`.
    const call = `(${inPage.toString()})(...${JSON.stringify(args)})`;
    const json = await this.window.evaluate(
      `(async (__name) => JSON.stringify({ value: await ${call} }))((f) => f)`,
    );
    return (JSON.parse(json) as { value: Awaited<Result> }).value;
  }

  /** Waits until a function's result in the page is truthy. */
  until<Args extends unknown[], Result>(
    inPage: (...args: Args) => Result,
    ...args: Args
  ): Promise<NonNullable<Awaited<Result>>> {
    return poll<Awaited<Result>>(
      () => this.run(inPage, ...args),
      `${inPage.toString().slice(0, 160)} ${args.join(', ')}`,
    );
  }

  /** Errors and warnings since the pages loaded. */
  async problems(): Promise<readonly string[]> {
    return [...this.earlierProblems, ...(await this.run(() => (globalThis as Watched).problems ?? []))];
  }

  /** The address, the start of the visible text and the problems, in one line. */
  async summary(): Promise<string> {
    const shown = await this.run(
      () => `${location.hash.slice(0, 80)} ${document.body.innerText.slice(0, 1000)}`,
    );
    return [shown, ...(await this.problems())].join(' | ').replace(/\s+/g, ' ');
  }

  /** Loads an address, which may be relative to the site, in a fresh document. */
  async goTo(address: string): Promise<void> {
    this.earlierProblems.splice(0, Infinity, ...(await this.problems()));
    await this.window.navigate('about:blank');
    await this.window.navigate(new URL(address, this.site).href);
    await this.run(watchForProblems);
  }

  /** Waits until an element is visible and at rest. `name` is a part of its label or its text. */
  see(selector: string, name = ''): Promise<Box> {
    return poll(() => this.run(restingBox, selector, name), `waiting for ${selector} ${name}`);
  }

  /** Measures several elements in one frame, because the page may scroll or reflow between two calls of `see`. */
  async seeAll(...selectors: readonly string[]): Promise<readonly Box[]> {
    for (const selector of selectors) await this.see(selector);
    await this.run(() => document.fonts.ready.then(() => true));
    return this.run(
      (all) =>
        all.map((selector) =>
          [...document.querySelectorAll(selector)]
            .find((one) => one.getClientRects().length > 0)!
            .getBoundingClientRect(),
        ),
      selectors,
    );
  }

  has(selector: string): Promise<boolean> {
    return this.run((wanted) => document.querySelector(wanted) !== null, selector);
  }

  async seeNo(selector: string): Promise<void> {
    await poll(async () => !(await this.has(selector)), `waiting for ${selector} to go`);
  }

  async press(value: string): Promise<void> {
    const actions = ['keyDown', 'keyUp'].map((type) => ({ type, value }));
    await this.window.perform({ type: 'key', id: 'keys', actions });
  }

  async pressUntil(key: string, selector: string): Promise<void> {
    await poll(async () => (await this.has(selector)) || this.press(key), `pressing a key until ${selector}`);
  }

  /** Moves the mouse to points, and presses and releases its button. */
  async mouse(...steps: readonly (Point | 'down' | 'up')[]): Promise<void> {
    const actions = steps.map((step) =>
      typeof step === 'string'
        ? { type: step === 'down' ? 'pointerDown' : 'pointerUp', button: 0 }
        : { type: 'pointerMove', x: Math.round(step.x), y: Math.round(step.y) },
    );
    await this.window.perform({ type: 'pointer', id: 'mouse', actions });
  }

  async click(selector: string, name = ''): Promise<void> {
    await this.mouse(middleOf(await this.see(selector, name)), 'down', 'up');
  }
}
