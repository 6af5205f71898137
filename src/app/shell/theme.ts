/** The light (`paper`) or dark (`night`) theme: the user's choice, or the system preference. */
import { createStore } from 'zustand/vanilla';
import { recall, remember } from './local-storage.ts';

export type Theme = 'paper' | 'night';

const isTheme = (value: unknown): value is Theme => value === 'paper' || value === 'night';

const preferred = (): Theme =>
  window.matchMedia('(prefers-color-scheme: dark)').matches ? 'night' : 'paper';

/** The theme in use. */
export const themeStore = createStore<{ readonly theme: Theme }>(() => ({
  theme: recall('theme', isTheme) ?? preferred(),
}));

function show(theme: Theme): void {
  // Forced colors leave drawings alone, so those must suit the system's background.
  document.documentElement.dataset.theme = window.matchMedia('(forced-colors: active)').matches
    ? preferred()
    : theme;
  document
    .querySelector('meta[name="theme-color"]')
    ?.setAttribute('content', theme === 'night' ? '#14161b' : '#faf8f3');
}

/** Applies the theme, and saves later changes. */
export function startTheme(): void {
  show(themeStore.getState().theme);
  themeStore.subscribe(({ theme }) => {
    show(theme);
    remember('theme', theme);
  });
}

/** Switches between light and dark. */
export function toggleTheme(): void {
  themeStore.setState(({ theme }) => ({ theme: theme === 'paper' ? 'night' : 'paper' }));
}
