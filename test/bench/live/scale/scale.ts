/** How the cost of a node grows with its keys, beside the last release and etcd. */
import { buildReleased, RELEASED_VERSION } from '../../../cli/build-released.ts';
import { BUNDLE } from '../contestants.ts';
import type { LoadProcess } from '../load-process.ts';
import { line } from '../table.ts';
import { measureTasks, type TaskCost } from './growth.ts';
import { compareLoads, type LoadFigures, measureLargest, measureLastingLoads } from './loads.ts';
import { type Build, OURS, type ScalePlan } from './plan.ts';
import { measurePolling, type Polling } from './polling.ts';
import { measureStarts, type Start } from './starts.ts';

export const SCALE_PARTS = ['load', 'lasting', 'start', 'growth', 'largest', 'polling'] as const;

export interface ScaleResults {
  readonly loads: readonly LoadFigures[];
  readonly lastingLoads: readonly LoadFigures[];
  readonly starts: readonly Start[];
  readonly tasks: readonly TaskCost[];
  readonly largestLoads: readonly LoadFigures[];
  readonly pollings: readonly Polling[];
}

/** A column: its heading, and the figure of a row with its number of decimals. */
type Column<Row> = readonly [heading: string, getFigure: (row: Row) => number, digits: number];

const LOAD_COLUMNS: readonly Column<LoadFigures>[] = [
  ['requests', (row) => row.requests, 0],
  ['failed', (row) => row.failures, 0],
  ['suspected', (row) => row.suspicions, 0],
  ['gc ms', (row) => row.longestGcMs, 0],
  ['PUT µs', (row) => row.put.cpuMicros, 0],
  ['GET µs', (row) => row.get.cpuMicros, 0],
  ['PUT p99', (row) => row.put.p99, 0],
  ['GET p99', (row) => row.get.p99, 0],
  ['MB', (row) => row.residentBytes / 2 ** 20, 0],
];
const START_COLUMNS: readonly Column<Start>[] = [
  ['cpu s', (row) => row.cpuSeconds, 1],
  ['to rest', (row) => row.cpuSecondsToRest, 1],
  ['MB', (row) => row.residentBytes / 2 ** 20, 0],
  ['B/key', (row) => row.bytesPerKey, 0],
];
const TASK_COLUMNS: readonly Column<TaskCost>[] = [
  ['seconds', (row) => row.seconds, 2],
  ['cpu s', (row) => row.cpuSeconds, 2],
  ['µs/key', (row) => (1e6 * row.cpuSeconds) / row.keyCount, 1],
];
const POLLING_COLUMNS: readonly Column<Polling>[] = [
  ['requests', (row) => row.behind.requests, 0],
  ['cpu ms', (row) => row.behind.cpuMs, 2],
  ['without', (row) => row.without.cpuMs, 2],
  ['ms', (row) => row.behind.ms, 2],
  ['without', (row) => row.without.ms, 2],
];

export async function measureScale(
  plan: ScalePlan,
  load: LoadProcess,
  print: (text: string) => void,
): Promise<ScaleResults> {
  const unknown = plan.parts.find((part) => !SCALE_PARTS.some((known) => known === part));
  if (unknown !== undefined) throw new Error(`--scale has no part ${unknown}: use ${SCALE_PARTS.join(', ')}`);
  const ours: Build = { name: OURS, program: BUNDLE };
  const getBoth = (): readonly Build[] => [ours, { name: RELEASED_VERSION, program: buildReleased() }];
  const printTable = async <Row extends { readonly name: string }>(
    part: (typeof SCALE_PARTS)[number],
    columns: readonly Column<Row>[],
    measure: () => AsyncIterable<Row>,
  ): Promise<readonly Row[]> => {
    if (!plan.parts.includes(part)) return [];
    print(
      `\n${line(
        `scale: ${part}`,
        columns.map(([heading]) => heading),
      )}`,
    );
    return Array.fromAsync(measure(), (row) => {
      print(
        line(
          row.name,
          columns.map(([, getFigure, digits]) => getFigure(row).toFixed(digits)),
        ),
      );
      return row;
    });
  };
  return {
    loads: await printTable('load', LOAD_COLUMNS, () => compareLoads(getBoth(), plan, load)),
    lastingLoads: await printTable('lasting', LOAD_COLUMNS, () => measureLastingLoads(ours, plan, load)),
    starts: await printTable('start', START_COLUMNS, () =>
      measureStarts(getBoth(), Math.max(...plan.keyCounts)),
    ),
    tasks: await printTable('growth', TASK_COLUMNS, () => measureTasks(ours, plan.keyCounts)),
    largestLoads: await printTable('largest', LOAD_COLUMNS, () => measureLargest(ours, plan, load)),
    pollings: await printTable('polling', POLLING_COLUMNS, () => measurePolling(getBoth(), plan)),
  };
}
