import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { must } from '../../../src/base/lib/assert.ts';
import { send } from '../../cluster/server/clients.ts';
import type { Contestant } from './contestant.ts';

/** The size of the largest data folder of a cluster. Unit: megabytes. */
export interface DiskUse {
  readonly name: string;
  readonly liveMegabytes: number;
  readonly usedMegabytes: number;
  /** Processor time of all nodes for the step. */
  readonly cpuSeconds: number;
}

const MEGABYTE = 1_000_000;
const VALUE_MEGABYTES = 0.5;
const BODY = JSON.stringify({ value: 'x'.repeat(VALUE_MEGABYTES * MEGABYTE) });
const WRITES = 600;
/** Time for a snapshot that the last deletions have started. */
const SETTLE_MS = 2_000;

/** Overwrites one key and then many, and deletes them. For the writes it yields the most space that was used. */
export async function* measureDiskUse({ ports, folder, cpuMs }: Contestant): AsyncGenerator<DiskUse> {
  const measure = () =>
    Math.max(...ports.map((port) => sizeOf(join(must(folder, 'folder'), String(port))))) / MEGABYTE;
  const request = async (method: string, nth: number, body?: string) => {
    const { status } = await send(method, `http://127.0.0.1:${ports[0]}/kv/k${nth}?timeout_ms=30000`, body);
    if (status !== 200) throw new Error(`${method} of k${nth} has status ${status}`);
  };
  const keyCounts = [1, 150];
  for (const keyCount of keyCounts) {
    const cpuBefore = cpuMs();
    let usedMegabytes = 0;
    for (let nth = 0; nth < WRITES; nth += 1) {
      await request('PUT', nth % keyCount, BODY);
      usedMegabytes = Math.max(usedMegabytes, measure());
    }
    const name = `${WRITES} writes of 500 kB, ${keyCount} keys`;
    const cpuSeconds = (cpuMs() - cpuBefore) / 1_000;
    yield { name, liveMegabytes: keyCount * VALUE_MEGABYTES, usedMegabytes, cpuSeconds };
  }
  const cpuBefore = cpuMs();
  for (let nth = 0; nth < Math.max(...keyCounts); nth += 1) await request('DELETE', nth);
  await sleep(SETTLE_MS);
  const cpuSeconds = (cpuMs() - cpuBefore) / 1_000;
  yield { name: 'all keys deleted', liveMegabytes: 0, usedMegabytes: measure(), cpuSeconds };
}

/** A file may be deleted between the listing and the look at it. */
export function sizeOf(folder: string): number {
  return readdirSync(folder).reduce(
    (sum, name) => sum + (statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  );
}
