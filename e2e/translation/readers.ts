/** Three readers who do the same: one in English, and one with each browser's translation. */
import { type Browser, type BrowserContextOptions, expect, type Page } from '@playwright/test';
import { mistakesOf } from '../helpers.ts';
import { newDevice } from '../new-device.ts';
import { translateLikeChrome } from './chrome.ts';
import { translateLikeFirefox } from './firefox.ts';
import { inventLanguage } from './language.ts';
import { readPage } from './reading.ts';

const TRANSLATORS = { Chrome: translateLikeChrome, Firefox: translateLikeFirefox };
const READERS = [undefined, 'Chrome', 'Firefox'] as const;

/** Turns translation on until the page is reloaded. */
export async function translate(page: Page, like: keyof typeof TRANSLATORS, growth = 0): Promise<void> {
  await page.evaluate(`if (!globalThis.translator) {
    const language = (${String(inventLanguage)})(${growth});
    globalThis.translator = { language, isBusy: (${String(TRANSLATORS[like])})(language) };
  }`);
}

/** Times by the wall clock, and random codes and addresses. */
const BY_CHANCE = /\d+:\d\d|\d+(\.\d)? s\b|(?<=Room |^)[A-Z\d]{5}\b|http\S+/g;

export class Readers {
  readonly pages: readonly Page[];
  readonly #mistakes: readonly (readonly string[])[];
  readonly #faults = new Set<string>();
  #hasBegun = false;

  static async open(browser: Browser, options: BrowserContextOptions = {}): Promise<Readers> {
    return new Readers(await Promise.all(READERS.map(() => newDevice(browser, options))));
  }

  constructor(pages: readonly Page[]) {
    this.pages = pages;
    this.#mistakes = pages.map(mistakesOf);
  }

  /** Each reader acts, and all must then have the same text, which is returned. Translation begins after the first action. */
  async do(act: (page: Page, reader: number) => Promise<unknown> = async () => {}): Promise<string> {
    await Promise.all(
      this.pages.map(async (page, i) => {
        await act(page, i);
        if (this.#hasBegun) return;
        // A transparent page is laid out but not painted, which is faster.
        await page.evaluate(() => (document.documentElement.style.opacity = '0'));
        if (READERS[i]) await translate(page, READERS[i]);
      }),
    );
    this.#hasBegun = true;
    let text = '';
    await expect(async () => {
      const readings = await Promise.all(this.pages.map((page) => page.evaluate(readPage)));
      if (this.#mistakes.flat().length > 0) return;
      const texts = readings.map(({ lines }) => lines.map((line) => line.replace(BY_CHANCE, '…')));
      for (const i of [1, 2]) expect(texts[i], `${READERS[i]} at ${this.pages[i]!.url()}`).toEqual(texts[0]);
      for (const i of [1, 2])
        for (const fault of readings[i]!.faults) this.#faults.add(`${READERS[i]}: ${fault}`);
      text = texts[0]!.join('\n');
    }).toPass({ intervals: [50, 250], timeout: 60_000 });
    expect(this.#mistakes).toEqual([[], [], []]);
    return text;
  }

  press(key: string): Promise<string> {
    return this.do((page) => page.keyboard.press(key));
  }

  click(name: string | RegExp): Promise<string> {
    return this.do((page) => page.getByRole('button', { name }).first().click({ timeout: 60_000 }));
  }

  /** Also fails the test if any text was translated badly. */
  async close(): Promise<void> {
    for (const page of this.pages) await page.close();
    expect.soft([...this.#faults]).toEqual([]);
  }
}
