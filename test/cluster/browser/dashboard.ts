/** What the tests of a cluster's page share. */
import type { Page } from 'playwright-core';
import { until } from '../../until.ts';

export const SIZE = 6;
/** Far above what anything takes on a machine with much else to do. */
export const PATIENCE = { timeout: 60_000 };

export const cards = (page: Page, of = '') => page.locator(`[data-card]${of}`);
export const put = async (page: Page, key: string, value: string): Promise<void> => {
  await page.locator('[data-key]').fill(key);
  await page.locator('[data-value]').fill(value);
  await page.locator('[data-action="put"]').click();
};
export const deleteKey = async (page: Page): Promise<void> => {
  await page.locator('[data-action="delete"]').click();
  await page.locator('dialog[open] [data-confirm-button]').click();
};
export const green = async (page: Page, count: number): Promise<void> => {
  await until(`${count} green cards`, async () =>
    (await cards(page, '[data-node-state="up"]').count()) === count && (await cards(page).count()) === count
      ? true
      : undefined,
  );
};
