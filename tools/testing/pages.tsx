/** Opens the app's pages in component tests. */
import { App } from '../../src/site/App.tsx';
import { all, click, eventually, settle, show, text, textOf } from './dom.ts';

/** Waits for a page that loads its content after its code. */
export async function loaded(): Promise<void> {
  await eventually(() => {
    if (all('main').length === 0 || all('.loading').length > 0) throw new Error(`still loading: ${text()}`);
  });
  await settle();
}

export async function openPage(hash: string): Promise<void> {
  history.replaceState(null, '', hash);
  await show(<App />);
  await loaded();
}

/** The main button below a lesson's text. */
export const nextButton = (): HTMLElement =>
  all('nav[aria-label=Steps] .button-primary, .presenter-tools .button-primary')[0]!;

/** Goes forward by some stops, skipping their animations. */
export async function next(stops = 1): Promise<void> {
  for (let i = 0; i < stops; i++) {
    await click(nextButton());
    if (textOf(nextButton()) === 'Skip') await click(nextButton());
  }
}

/** The option of the open question that has this text. Options are shuffled. */
export const option = (label: string): HTMLElement =>
  all('[role=radio], [role=checkbox]').findLast((one) => textOf(one).includes(label))!;
