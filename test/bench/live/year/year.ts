import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildReleased, RELEASED_VERSION } from '../../../cli/build-released.ts';
import { freePorts } from '../../../free-ports.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { computeGrowth } from '../soak.ts';
import { Certificates } from './certificates.ts';
import { EVENTS, restartAll, type Year } from './events.ts';
import { Machines } from './machines.ts';
import { formatPage, formatSummary, isGoodYear, type YearResult } from './report.ts';
import { Workload } from './workload.ts';

const SIZE = 5;
/** The length of a year is divided into so many intervals, for the charts. */
const INTERVALS = 120;

/**
 * What happens to a cluster of five in a year, in a row and under load: it begins with the released version, is upgraded,
 * and then meets one event after the other until the time is over. @returns whether nothing was lost, and all that is demanded held
 */
export async function playYear(seconds: number, print: (text: string) => void): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-year-'));
  const certificates = new Certificates(folder);
  const machines = new Machines(folder, await freePorts(SIZE), SIZE, certificates);
  try {
    const released = buildReleased();
    for (let machine = 0; machine < SIZE; machine += 1)
      await machines.start(machine, released, machine === 0);
    const client = certificates.createClient(machines.addresses);
    await machines.waitForWholeRing(client);
    const workload = new Workload(client, (1_000 * seconds) / INTERVALS);
    const year: Year = { machines, certificates, client, workload, folder };
    const result = await runEvents(year, seconds, print);
    await client.close();
    const page = join(repositoryRoot, 'out/bench/year.html');
    mkdirSync(join(page, '..'), { recursive: true });
    writeFileSync(page, formatPage(result));
    print(`${formatSummary(result)}\n\nwritten to ${page}\n`);
    return isGoodYear(result);
  } finally {
    await machines.stopAll();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runEvents(year: Year, seconds: number, print: (text: string) => void): Promise<YearResult> {
  const { machines, workload } = year;
  const startedAt = performance.now();
  const now = (): number => (performance.now() - startedAt) / 1_000;
  const events: { name: string; machine: number | undefined; begin: number; end: number }[] = [];
  const memory: (readonly number[])[] = [];
  const memoryTimer = setInterval(() => memory.push(machines.readMemory()), (1_000 * seconds) / INTERVALS);
  const runEvent = async (
    name: string,
    machine: number | undefined,
    act: () => Promise<void>,
  ): Promise<void> => {
    const begin = now();
    await act();
    events.push({ name, machine, begin, end: now() });
    print(`${begin.toFixed(0).padStart(6)} s  ${name}, ${(now() - begin).toFixed(0)} s\n`);
  };
  await runEvent(`upgrade from ${RELEASED_VERSION}`, undefined, () => restartAll(year));
  const names = Object.keys(EVENTS);
  for (let turn = 0; now() < seconds; turn += 1) {
    const name = names[turn % names.length] ?? '';
    // With eight events and five machines, each event meets each machine.
    const machine = turn % SIZE;
    await runEvent(name, machine, async () => EVENTS[name]?.(year, machine));
    await new Promise((resolve) => setTimeout(resolve, Math.min(20_000, (1_000 * seconds) / 60)));
  }
  clearInterval(memoryTimer);
  await workload.stop();
  let unreadCount = 0;
  for (const key of workload.acknowledged.keys())
    if (!(await workload.check(key).catch(() => false))) unreadCount += 1;
  const total = memory.map((sample) => sample.reduce((sum, bytes) => sum + (bytes || 0), 0));
  return {
    seconds: now(),
    events,
    memory,
    memoryGrowth: computeGrowth(total),
    intervals: workload.intervals,
    reasons: workload.reasons,
    problems: [
      ...workload.problems,
      ...(unreadCount > 0 ? [`${unreadCount} keys could not be read at the end`] : []),
    ],
    keys: workload.acknowledged.size,
    addresses: machines.addresses,
  };
}
