/** The table of what each test file costs. It decides which files are quick, and which share a worker. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** In milliseconds. `cpu` covers the thread of the tests, but not the processes that they start. It is NaN if unknown. */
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
