import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { playSimulation } from '../../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../../src/runner/run/trace.ts';
import { nameServiceHosts } from '../../../../src/scenario/processes.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import type { RareEvent, TraceEvent } from '../../../../src/sim/trace/event.ts';
import { formatLogLine } from '../../../../src/sim/trace/process-note.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';

/** What the hosts of a run have printed, as `client1: text`. */
export interface PrintedRun {
  readonly printed: readonly string[];
  readonly digest: string;
}

/**
 * Reads programs as services, each on a host of its own, the one called `client` from tick 100 on.
 * @param programs their code by name
 * @param fields of the scenario besides
 */
export function loadPrograms(
  t: ExecutionContext,
  programs: Readonly<Record<string, string>>,
  fields: object = {},
): Scenario {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-services-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(programs)) writeFileSync(join(folder, `${name}.mjs`), text);
  const services = Object.fromEntries(
    Object.keys(programs).map((name) => [name, { file: `${name}.mjs`, start: name === 'client' ? 100 : 0 }]),
  );
  const file = join(folder, 'run.json');
  writeFileSync(file, JSON.stringify({ title: 'programs', services, end: 400_000, ...fields }));
  return loadTestcase(file).build(1);
}

/** Runs programs as `loadPrograms` reads them. */
export function runPrograms(
  t: ExecutionContext,
  programs: Readonly<Record<string, string>>,
  fields: object = {},
): Promise<PrintedRun> {
  return runScenario(loadPrograms(t, programs, fields));
}

export async function runScenario(
  scenario: Scenario,
  onEvent?: (event: TraceEvent) => void,
): Promise<PrintedRun> {
  const names = nameServiceHosts(scenario.hosts);
  const printed: string[] = [];
  const onRareEvent = (event: RareEvent): void => {
    if (event.kind !== 'noted') return;
    const { note } = event;
    const text = note.kind === 'not-simulated' || note.kind === 'warned' ? note.text : formatLogLine(note);
    if (text !== undefined && !/^(asks|asked|waits) /.test(text))
      printed.push(`${names[event.node - 1]}: ${text}`);
  };
  const recorder = createRecorder({ onRareEvent, ...(onEvent && { onEvent }) });
  await runInMacrotask(() => playSimulation(scenario, recorder));
  return { printed, digest: `${recorder.digest}` };
}
