import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';

/** The headless shell has the same engine without a window around it, and takes a quarter less time. */
const NAMES = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
];

/** Where a Chromium is installed, if one is: playwright-core brings none. */
export const browserPath: string | undefined = (process.env['PATH'] ?? '')
  .split(delimiter)
  .concat('/usr/bin')
  .flatMap((folder) => NAMES.map((name) => join(folder, name)))
  .find(existsSync);

/**
 * The address line of a window is two pages of its own, which take as long as what is tested, and nobody sees them here.
 * Of the list of Playwright that this one replaces, nothing matters to pages of loopback.
 */
const USELESS = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup', 'AimEnabled'];

/** @throws where no browser is installed */
export function launch(): Promise<Browser> {
  if (browserPath === undefined)
    throw new Error(`no browser: install Debian's chromium, or put one of ${NAMES.join(', ')} on the PATH`);
  const args = ['--no-sandbox', '--disable-dev-shm-usage', `--disable-features=${USELESS.join()}`];
  return chromium.launch({ executablePath: browserPath, args });
}
