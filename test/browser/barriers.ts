import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';

/** A script that a page is to be given past its policy. */
export const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

interface Finding {
  readonly id: string;
  readonly nodes: readonly { readonly html: string; readonly failureSummary: string }[];
}

/** Colours have little contrast while they fade from one theme to the other. One transition can start another. */
const TRANSITIONS_END = `(async () => {
  for (let running; (running = document.getAnimations()).length > 0; )
    await Promise.allSettled(running.map(({ finished }) => finished));
})()`;

/** What axe finds that keeps somebody from using the page. */
export async function barriers(page: Page): Promise<readonly string[]> {
  await page.evaluate(TRANSITIONS_END);
  const found = (await page.evaluate('axe.run(document, { resultTypes: ["violations"] })')) as {
    readonly violations: readonly Finding[];
  };
  return found.violations.flatMap(({ id, nodes }) =>
    nodes.map(({ html, failureSummary }) => `${id}: ${html.slice(0, 160)}\n${failureSummary}`),
  );
}
