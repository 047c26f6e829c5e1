import { type Ref, ref, watchEffect } from 'vue';
import { attempt } from '../../base/lib/attempt.ts';

const STORAGE_KEY = 'orrery-theme';

export type Theme = 'dark' | 'light';

/**
 * Returns the color theme as a ref. Setting it restyles the page and saves the choice in `localStorage`.
 * Defaults to the system preference.
 */
export function useTheme(): Ref<Theme> {
  const theme = ref<Theme>(
    readTheme() ?? (matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark'),
  );
  watchEffect(() => {
    document.documentElement.dataset['theme'] = theme.value;
    storeTheme(theme.value);
  });
  return theme;
}

/** Returns the saved theme, or undefined if there is none or the browser blocks storage. */
function readTheme(): Theme | undefined {
  const storedTheme = attempt(() => localStorage.getItem(STORAGE_KEY));
  return storedTheme === 'dark' || storedTheme === 'light' ? storedTheme : undefined;
}

function storeTheme(theme: Theme): void {
  // If storage is blocked, the choice lasts only for this visit.
  attempt(() => localStorage.setItem(STORAGE_KEY, theme));
}
