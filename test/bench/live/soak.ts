import { median } from '../measure.ts';
import { type Contestant, getDefaultProtocol, residentBytes } from './contestant.ts';
import type { LoadProcess } from './load-process.ts';

/** Memory of all nodes together under a lasting load. */
export interface Soak {
  readonly name: string;
  readonly seconds: number;
  readonly answered: number;
  readonly failures: number;
  /** After each interval. Unit: bytes. */
  readonly resident: readonly number[];
  /** Relative growth from the second quarter to the last. The first one is the warm-up. */
  readonly growth: number;
}

const INTERVALS = 20;
const CONNECTIONS = 50;

/** Writes and reads in turn, over the same keys. */
export async function soak(contestant: Contestant, load: LoadProcess, seconds: number): Promise<Soak> {
  const protocol = getDefaultProtocol(contestant);
  await load.fill(contestant);
  const resident: number[] = [];
  let answered = 0;
  let failures = 0;
  for (let interval = 0; interval < INTERVALS; interval += 1) {
    const plan = { protocol, connections: CONNECTIONS, warmUpMs: 0, measuredMs: (500 * seconds) / INTERVALS };
    for (const verb of ['put', 'get'] as const) {
      const { outcomes } = await load.measure(contestant, { ...plan, verb });
      answered += outcomes.ok;
      failures += outcomes.failed + outcomes.refused;
    }
    resident.push(contestant.pids.reduce((sum, pid) => sum + residentBytes(pid), 0));
  }
  return { name: contestant.name, seconds, answered, failures, resident, growth: computeGrowth(resident) };
}

export function computeGrowth(resident: readonly number[]): number {
  const quarter = resident.length >> 2;
  const before = median(resident.slice(quarter, 2 * quarter));
  return median(resident.slice(-quarter)) / before - 1;
}
