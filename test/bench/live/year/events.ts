import { execFile } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Client } from '../../../../src/cluster/client/client.ts';
import { application } from '../../../cli/application.ts';
import type { Certificates } from './certificates.ts';
import type { Machines } from './machines.ts';
import type { Workload } from './workload.ts';

/** All that the events of a year act on. */
export interface Year {
  readonly machines: Machines;
  readonly certificates: Certificates;
  readonly client: Client;
  readonly workload: Workload;
  readonly folder: string;
}

/** Something that happens to a cluster; resolves when the cluster is whole restoredFile. */
export type YearEvent = (year: Year, machine: number) => Promise<void>;

const run = promisify(execFile);

/** Restarts all nodes one after the other, with this program from then on. */
export async function restartAll({ machines }: Year): Promise<void> {
  for (const machine of machines.addresses.keys()) {
    await machines.stop(machine);
    await machines.start(machine, application);
    await machines.waitUntilReady(machine);
  }
}

/** A backup must hold what was acknowledged before it began, and a new folder all that the backup holds. */
async function backUp({ machines, certificates, workload, folder }: Year): Promise<void> {
  const before = new Map(workload.acknowledged);
  const file = join(folder, 'backup');
  const restoredFile = join(folder, 'restored');
  const data = join(folder, 'data');
  for (const path of [file, restoredFile, data]) rmSync(path, { recursive: true, force: true });
  const at = ['--at', machines.addresses.join(), '--tls-ca', certificates.ca];
  await run(application, ['snapshot', file, ...at]);
  await run(application, ['restore', file, '--data', data]);
  await run(application, ['snapshot', restoredFile, '--data', data]);
  const [saved, restored] = [readSaved(file), readSaved(restoredFile)];
  for (const [key, acknowledged] of before) {
    const value = saved.get(key);
    if (value === undefined || value < acknowledged)
      workload.problems.push(
        `the backup has ${key}=${value}, though ${acknowledged} was acknowledged before`,
      );
    if (restored.get(key) !== value)
      workload.problems.push(`${key} was restored as ${restored.get(key)}, not ${value}`);
  }
}

/** The keys of a snapshot, which has a line for each between its header and its end. */
function readSaved(file: string): ReadonlyMap<string, number> {
  const lines = readFileSync(file, 'utf8').trim().split('\n').slice(1, -1);
  return new Map(
    lines.map((line) => {
      const { key, value } = JSON.parse(line) as { readonly key: string; readonly value: number };
      return [key, value];
    }),
  );
}

/** The events of a year by their names. They happen in turn, each at another machine than the time before. */
export const EVENTS: Readonly<Record<string, YearEvent>> = {
  'certificates renewed': async ({ certificates }) => {
    certificates.renew();
    await sleep(5_000);
  },
  'disk full': async ({ machines }, machine) => {
    machines.injectFault(machine, { kind: 'hurt-disk', disk: { kind: 'full' } });
    await sleep(5_000);
    machines.injectFault(machine, { kind: 'hurt-disk', disk: { kind: 'sound' } });
  },
  'power cut': async ({ machines }, machine) => {
    await machines.stop(machine, 'SIGKILL');
    await machines.start(machine, application);
    await machines.waitUntilReady(machine);
  },
  'clock jumps': async ({ machines }, machine) => {
    for (const ticks of [30_000, -30_000]) {
      machines.injectFault(machine, { kind: 'hurt-clock', clock: { kind: 'step', ticks } });
      await sleep(3_000);
    }
    machines.injectFault(machine, { kind: 'hurt-clock', clock: { kind: 'sound' } });
  },
  'disk lost': async ({ machines, client }, machine) => {
    const number = await machines.findNodeNumber(machine, client);
    await machines.stop(machine, 'SIGKILL');
    machines.loseDisk(machine);
    await machines.start(machine, application);
    await client.ask('DELETE', `/cluster/nodes/${number}?dead=true`);
    await machines.waitForWholeRing(client);
  },
  'member replaced': async ({ machines, client }, machine) => {
    const number = await machines.findNodeNumber(machine, client);
    await client.ask('DELETE', `/cluster/nodes/${number}`);
    await machines.waitForExit(machine);
    machines.loseDisk(machine);
    await machines.start(machine, application);
    await machines.waitForWholeRing(client);
  },
  'backup and restore': backUp,
  'rolling restart': restartAll,
};
