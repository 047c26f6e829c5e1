import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { nameServiceHosts } from '../../../../src/scenario/processes.ts';
import { formatLogLine, isProcessNote } from '../../../../src/sim/trace/process-note.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { needs } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { TRACER } from '../../tracer.ts';

type Files = Readonly<Record<string, string>>;

/** A test that needs the tracer. */
export const testTraced = needs(TRACER).test;

/** Writes a project in which `orrery-sim` is installed, and returns the path of its scenario. */
export function writeProject(t: ExecutionContext, scenario: string, files: Files = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-project-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ ...files, 'orrery.yaml': scenario })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(repositoryRoot, join(folder, 'node_modules/orrery-sim'));
  return join(folder, 'orrery.yaml');
}

/** Runs a project. `log` has what happened as `shop1 prints hello` or `shop1 ready`, and `tickOf` says when. */
export async function runProject(t: ExecutionContext, scenarioText: string, files: Files = {}) {
  const scenario = loadTestcase(writeProject(t, scenarioText, files)).build(1);
  const names = nameServiceHosts(scenario.hosts);
  const entries: { tick: number; text: string }[] = [];
  const result = await runInMacrotask(() =>
    runAndJudge(scenario, (event) => {
      const { tick } = event;
      if (event.kind === 'act-skipped') entries.push({ tick, text: `skipped ${event.act}` });
      if (event.kind === 'host-started' || event.kind === 'host-crashed')
        entries.push({ tick, text: `${names[event.node - 1]} ${event.kind}` });
      if (event.kind !== 'noted') return;
      const note = isProcessNote(event.note) ? { kind: 'said', text: formatLogLine(event.note) } : event.note;
      const text = note.kind === 'said' ? `prints ${note.text}` : 'text' in note ? note.text : note.kind;
      entries.push({ tick, text: `${names[event.node - 1]} ${text}` });
    }),
  );
  return {
    ...result,
    met: result.judged.met,
    seen: result.judged.rows.map(({ seen }) => seen).join('; '),
    log: entries.map(({ text }) => text),
    tickOf: (text: string) => entries.find((entry) => entry.text === text)?.tick ?? Number.NaN,
  };
}
