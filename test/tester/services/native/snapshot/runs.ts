/** Runs variants of one scenario that share its loaded services, and so its snapshots. */
import { join } from 'node:path';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { simulate } from '../../../../../src/runner/run/simulate.ts';
import type { Scenario } from '../../../../../src/scenario/scenario.ts';
import type { RareEvent } from '../../../../../src/sim/trace/event.ts';
import { formatLogLine, isProcessNote } from '../../../../../src/sim/trace/process-note.ts';
import type { SimulationOptions } from '../../../../../src/sim/world/simulation-options.ts';
import { withoutSnapshots } from '../../../../../src/systems/process/snapshot-switch.ts';
import { prepareTestcase } from '../../../../../src/tester/load.ts';
import { observeSteps } from '../../../../../src/tester/services/native/step-observer.ts';

export interface Run {
  readonly printed: readonly string[];
  readonly digest: string;
}

export interface ObservedRun {
  readonly run: Run;
  /** When a real program first had to run, in ms after the set-up. Negative if one was started anew. */
  readonly firstStepMs: number;
  /** What Orrery has written to standard error. */
  readonly notes: string;
}

/** Returns a function that builds the scenario for a seed, with more fields. */
export function loadVariants(folder: string, fields: object): (seed: number, more?: object) => Scenario {
  const load = (more: object, program?: string) =>
    prepareTestcase({
      file: join(folder, 'run.json'),
      text: JSON.stringify({ timeFrom: 'ready', ...fields, ...more }),
      ...(program === undefined ? {} : { program }),
    });
  const base = load({});
  const { system } = base.build(1);
  return (seed, more = {}) => ({
    ...load(more, base.source.program).build(seed),
    ...(system && { system }),
  });
}

export function runFromSnapshot(
  scenario: Scenario,
  snapshotTicks: readonly number[] = [],
): Promise<ObservedRun> {
  return runInMacrotask(() => observe(scenario, { snapshotTicks: new Set(snapshotTicks) }));
}

export async function runFromStart(scenario: Scenario): Promise<Run> {
  return (await runInMacrotask(() => withoutSnapshots(() => observe(scenario)))).run;
}

function observe(scenario: Scenario, options: SimulationOptions = {}): ObservedRun {
  const printed: string[] = [];
  const onRareEvent = (event: RareEvent): void => {
    if (event.kind !== 'noted') return;
    const note = isProcessNote(event.note) ? { kind: 'said', text: formatLogLine(event.note) } : event.note;
    if ('text' in note) printed.push(note.text);
  };
  let [firstStepNs, notes] = [Infinity, ''];
  const { write } = process.stderr;
  process.stderr.write = (text) => {
    notes += String(text);
    return true;
  };
  try {
    const { digest, world } = observeSteps(
      ({ nowNs }) => {
        firstStepNs = Math.min(firstStepNs, nowNs);
      },
      () => simulate(scenario, { onRareEvent }, options),
    );
    const firstStepMs = Math.floor(firstStepNs / 1e6) - (world.hosting.startup?.readyTick ?? Infinity);
    return { run: { printed, digest: `${digest}` }, firstStepMs, notes };
  } finally {
    process.stderr.write = write;
  }
}

/** Returns another fault of the host `app1` for each of some seeds. It begins before 150 ms, and lasts 50 ms. */
export function chooseFault(seed: number): object {
  const at = 40 + ((seed * 37) % 100);
  const until = at + 50;
  const faults = [
    [{ at, until, crash: 'app1' }],
    [{ at, until, kill: 'app1' }],
    [{ at, restart: 'app1' }],
    [{ at, until, crash: 'app1', disk: 'lost' }],
    [{ at, until, pause: 'app1' }],
    [
      { at, signal: 'app1' },
      { at: until, restart: 'app1' },
    ],
  ];
  return { faults: faults[(seed - 1) % faults.length] };
}
