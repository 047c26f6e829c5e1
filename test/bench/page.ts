import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { formatFragment } from '../../src/cli/play/link.ts';
import { playScenario } from '../../src/runner/report/recording/played-run.ts';
import { buildRequested } from '../../src/runner/report/session/build-requested.ts';
import { browserPath, launch } from '../browser/chromium.ts';
import { MILLION_EVENTS } from '../browser/million-events.ts';
import { serveSite } from '../browser/site-server.ts';
import { testcases } from '../cli/application.ts';
import { type Figure, median, millisOf } from './measure.ts';

const RUNS = 15;
const FRAMES = 40;
/** At 60 a second. */
const FRAME_MS = 16.7;
/** Longer tasks are noticed. */
const TASK_MS = 50;
const FIRST_PICTURE_MS = 2_000;
const MEMORY_MB = 600;
const VIEWPORT = { width: 1360, height: 900 };

/** Moves and zooms frame by frame. @returns how long each picture took, by what part of the run is shown. Unit: milliseconds */
const PAINT = `async () => {
  const canvas = document.querySelector('[data-diagram]');
  const box = canvas.getBoundingClientRect();
  const wheel = (deltaY, deltaX = 0) => canvas.dispatchEvent(new WheelEvent('wheel', {
    deltaY, deltaX, ctrlKey: deltaX === 0, clientX: box.x + box.width / 2, clientY: box.y + 50, bubbles: true, cancelable: true,
  }));
  const frame = () => new Promise((done) => requestAnimationFrame(done));
  const paint = async (act) => {
    const took = [];
    act(0);
    await frame();
    for (let nth = 1; nth <= ${FRAMES}; nth += 1) {
      act(nth);
      await frame();
      took.push(Number(canvas.dataset.paintMs));
    }
    // A picture that rests is drawn again, in full detail.
    await new Promise((done) => setTimeout(done, 300));
    return took;
  };
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '0', bubbles: true }));
  await frame();
  const whole = await paint((nth) => wheel(nth % 2 === 0 ? 12 : -12));
  for (let nth = 0; nth < 30; nth += 1) wheel(-60);
  const near = await paint(() => wheel(0, 40));
  for (let nth = 0; nth < 25; nth += 1) wheel(-80);
  const close = await paint(() => wheel(0, 40));
  return { whole, near, close };
}`;

/** Drags the shown moment through the whole run, which the ring follows. */
const DRAG = `async () => {
  const time = document.querySelector('[data-time]');
  for (let nth = 0; nth <= ${FRAMES}; nth += 1) {
    time.value = (time.max * nth) / ${FRAMES};
    time.dispatchEvent(new Event('input'));
    await new Promise((done) => requestAnimationFrame(done));
  }
}`;

/** @returns when the frame with the sentence and the ring was drawn, since the page was asked for. Unit: milliseconds */
const AWAIT_PICTURE = `async () => {
  const frame = () => new Promise((done) => requestAnimationFrame(done));
  while (document.querySelector('[data-headline] h1:not(.muted)') === null) await frame();
  await frame();
  return performance.now();
}`;

/** The simulator in a browser's tab against the same here, and how long a picture of a million events takes. */
export async function benchPage(): Promise<readonly Figure[]> {
  if (browserPath === undefined) return [];
  const [browser, site] = [await launch(), await serveSite()];
  try {
    return [await againstNode(browser, site.url), ...(await showMillion(browser, site.url))];
  } finally {
    await browser.close();
    site.close();
  }
}

async function againstNode(browser: Browser, url: string): Promise<Figure> {
  const page = await browser.newPage({ viewport: VIEWPORT });
  const file = 'scale/thirty-hosts-agree.yaml';
  const text = readFileSync(join(testcases, file), 'utf8');
  const [inPage, inNode]: [number[], number[]] = [[], []];
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const scenario = buildRequested({ file, text, seed, changes: [] });
    let digest = '';
    inNode.push(
      millisOf(() => {
        digest = playScenario(scenario).playback.outcome.digest;
      }),
    );
    await page.goto(url + formatFragment({ file, text, seed, digest: undefined }));
    await page.locator(`[data-digest]:text-is("${digest}")`).waitFor({ timeout: 60_000 });
    inPage.push(Number(await page.locator('[data-took]').getAttribute('data-took')));
    // Until then the page takes processor time from the next run in Node.
    await page.evaluate(`(${AWAIT_PICTURE})()`);
  }
  await page.close();
  // The best of each: whatever else the machine does makes runs slower and none faster.
  const value = Math.min(...inNode) / Math.min(...inPage);
  return { what: 'speed of the simulator in the page, of that in Node', value, unit: '×', least: 0.7 };
}

async function showMillion(browser: Browser, url: string): Promise<readonly Figure[]> {
  const page = await browser.newPage({ viewport: VIEWPORT });
  await page.goto(
    url + formatFragment({ file: 'million.yaml', text: MILLION_EVENTS, seed: 1, digest: undefined }),
  );
  const shownMs = Number(await page.evaluate(`(${AWAIT_PICTURE})()`));
  const madeMs = Number(await page.locator('[data-took]').getAttribute('data-took'));
  await page.locator('[data-tab="messages"]').click();
  await page.locator('[data-family="members"]').click();
  const panned = await traceTasks(browser, page, PAINT, 'panned');
  const dragged = await traceTasks(browser, page, DRAG, 'dragged through');
  const pictures = Object.entries(panned.result as Readonly<Record<string, readonly number[]>>);
  return [
    {
      what: 'first picture of a million events, without the time to simulate',
      value: shownMs - madeMs,
      unit: 'ms',
      bar: FIRST_PICTURE_MS,
    },
    ...pictures.map(([part, millis]) => ({
      what: `a picture of a million events, ${part}`,
      value: median(millis),
      unit: 'ms',
      bar: FRAME_MS,
    })),
    ...panned.figures.map((figure) => ({ ...figure, bar: TASK_MS })),
    ...dragged.figures,
    ...(await measureMemory(browser)),
  ];
}

/** The peak of resident memory of the largest tab, with its threads and the code of the browser. Only Linux tells it. */
async function measureMemory(browser: Browser): Promise<readonly Figure[]> {
  if (!existsSync('/proc/self/status')) return [];
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const peaks = processInfo
    .filter(({ type }) => type === 'renderer')
    .map(({ id }) => Number(/VmHWM:\s*(\d+) kB/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]));
  const value = (Math.max(...peaks) * 1024) / 1e6;
  return [{ what: 'memory of the tab with a million events, at most', value, unit: 'MB', bar: MEMORY_MB }];
}

/** A part of what `chrome://tracing` reads. Times: microseconds. */
interface BrowserTrace {
  readonly traceEvents: readonly {
    readonly name: string;
    readonly pid: number;
    readonly tid: number;
    /** By the clock. */
    readonly dur?: number;
    /** Of the processor: what else the machine does does not count. */
    readonly tdur?: number;
    readonly args: { readonly name?: string };
  }[];
}

/** Runs a function in the page, and finds the longest task on its main thread meanwhile. */
async function traceTasks(
  browser: Browser,
  page: Page,
  script: string,
  how: string,
): Promise<{ readonly result: unknown; readonly figures: readonly Figure[] }> {
  await browser.startTracing(page, { categories: ['toplevel'] });
  const result = await page.evaluate(`(${script})()`);
  const { traceEvents }: BrowserTrace = JSON.parse(`${await browser.stopTracing()}`);
  const threads = traceEvents.filter(
    ({ name, args }) => name === 'thread_name' && args.name === 'CrRendererMain',
  );
  const tasks = traceEvents.filter(
    ({ name, pid, tid }) =>
      name.endsWith('RunTask') && threads.some((thread) => thread.pid === pid && thread.tid === tid),
  );
  const longest = (time: 'dur' | 'tdur') =>
    tasks.reduce((most, task) => Math.max(most, task[time] ?? 0), 0) / 1_000;
  const what = `longest task, a million events ${how}`;
  const figures = [
    { what: `${what}: processor`, value: longest('tdur'), unit: 'ms' },
    { what: `${what}: clock`, value: longest('dur'), unit: 'ms' },
  ];
  return { result, figures };
}
