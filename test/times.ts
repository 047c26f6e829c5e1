/** The table of what each test file costs. It decides which files are quick, and which share a worker. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { attempt } from '../src/base/lib/attempt.ts';

/** In milliseconds. `cpu` is what `startCpuTimer` counts, or NaN if unknown. */
export type Cost = Readonly<Record<'cpu' | 'elapsed', number>>;

export const TIMES_FILE = 'test/times.tsv';

/** Reads the table or the record of a run, which has several lines for each file. */
export function readTimes(path: string): ReadonlyMap<string, Cost> {
  const costs = new Map<string, Cost>();
  for (const [, file = '', cpu, elapsed] of readFileSync(path, 'utf8').matchAll(/^(\S+)\t(\S+)\t(\d+)$/gm)) {
    const sum = costs.get(file) ?? { cpu: 0, elapsed: 0 };
    costs.set(file, { cpu: sum.cpu + Number(cpu), elapsed: sum.elapsed + Number(elapsed) });
  }
  return costs;
}

export function formatTime(file: string, { cpu, elapsed }: Cost): string {
  return `${file}\t${Number.isNaN(cpu) ? '-' : Math.round(cpu)}\t${Math.round(elapsed)}\n`;
}

/** Takes over the figures of these records. A file that has not run keeps its line, unless it was deleted. */
export function updateTimes(table: string, records: readonly string[]): void {
  const costs = new Map([table, ...records].flatMap((path) => [...readTimes(path)]));
  const lines = [...costs].filter(([file]) => existsSync(file)).map(([file, cost]) => formatTime(file, cost));
  writeFileSync(table, `file\tCPU ms\telapsed ms\n${lines.sort().join('')}`);
}

const MS_PER_CLOCK_TICK = 10;
const readProc = (path: string): string | undefined => attempt(() => readFileSync(`/proc/${path}`, 'utf8'));

/**
 * Counts the milliseconds of this thread, and of its children that still run, such as the one that runs commands, with
 * those that they have waited for. The workers are threads of one process, and Linux adds up their ended children.
 */
export function startCpuTimer(): () => number {
  const before = readCpuMs();
  return () => [...readCpuMs()].reduce((sum, [id, ms]) => sum + Math.max(0, ms - (before.get(id) ?? 0)), 0);
}

function readCpuMs(): ReadonlyMap<string, number> {
  const times = new Map([['self', Number(readProc('thread-self/schedstat')?.split(' ')[0]) / 1e6]]);
  for (const pid of readProc('thread-self/children')?.match(/\d+/g) ?? []) {
    // These are utime, stime, cutime and cstime of proc(5).
    const fields = readProc(`${pid}/stat`)?.replace(/.*\) /s, '').split(' ').slice(11, 15) ?? [];
    times.set(pid, MS_PER_CLOCK_TICK * fields.reduce((sum, field) => sum + Number(field), 0));
  }
  return times;
}
