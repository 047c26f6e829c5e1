import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runAndJudge } from '../../src/runner/run/judge-run.ts';
import { withRunner } from '../../src/tester/maelstrom/maelstrom-hosting.ts';
import { readScenarioFile } from '../../src/tester/scenario/read.ts';
import { findTracer } from '../../src/tester/services/native/find-tracer.ts';
import { CommandRunner } from '../../src/tester/services/native/program-runner.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { type Figure, millisOf } from './measure.ts';

/** Reads and broadcasts are as many, so this makes 2000 of each in 20 seconds. */
const RATE = 200;

/** 25 quick nodes that hand on 2000 broadcasts within 20 seconds of virtual time. */
export function benchBroadcast(): readonly Figure[] {
  if (findTracer() === undefined) return [];
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    const source = join(repositoryRoot, 'test/bench/programs/flood.c');
    execFileSync('cc', ['-O2', '-o', join(folder, 'flood'), source]);
    const seconds = millisOf(() => broadcast(folder)) / 1000;
    return [{ what: '25 nodes, 2000 broadcasts in 20 virtual seconds', value: seconds, unit: 's', bar: 10 }];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function broadcast(folder: string): void {
  const command = './flood';
  const file = {
    title: 'broadcast',
    protocol: { command, speaks: 'maelstrom' },
    cluster: { nodes: 25 },
    network: { latency: 10 },
    maelstrom: { workload: 'broadcast', ticks: 20_000, rate: RATE },
    expect: { broadcast: 'holds' },
  };
  const scenario = readScenarioFile(JSON.stringify(file), 'broadcast.json').build(1);
  const runner = new CommandRunner(command, folder);
  const { judged } = runAndJudge(withRunner(scenario, command, runner));
  const wrong = judged.rows.filter(({ met }) => !met);
  if (wrong.length > 0) throw new Error(wrong.map(({ checker, seen }) => `${checker}: ${seen}`).join('; '));
}
