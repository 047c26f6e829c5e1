import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runAndJudge } from '../../src/runner/run/judge-run.ts';
import { withRunner } from '../../src/tester/maelstrom/maelstrom-hosting.ts';
import { readScenarioFile } from '../../src/tester/scenario/read.ts';
import { findTracer } from '../../src/tester/services/native/find-tracer.ts';
import { CommandRunner } from '../../src/tester/services/native/program-runner.ts';
import { CORRECT_NODES } from '../tester/services/native/correct-nodes.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { type Figure, median, millisOf, spread } from './measure.ts';

const RUNS = 15;
const PROGRAMS = join(repositoryRoot, 'testcases/programs');

/** Short runs of three nodes, in which little happens but their start. */
export function benchStarts(): readonly Figure[] {
  if (findTracer() === undefined) return [];
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    const quick = join(folder, 'flood');
    execFileSync('cc', ['-O2', '-o', quick, join(repositoryRoot, 'test/bench/programs/flood.c')]);
    return Object.entries({ C: quick, ...CORRECT_NODES }).flatMap(([language, command]) => {
      if (command === undefined) return [];
      const times = Array.from({ length: RUNS }, (_, nth) => millisOf(() => play(command, nth + 1)));
      const what = `three nodes in ${language}: runs a second`;
      const least = language === 'C' ? { least: 5 } : {};
      return [{ what, value: 1000 / median(times), unit: 'runs/s', spread: spread(times), ...least }];
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function play(command: string, seed: number): void {
  const words = `${command} broadcast`;
  const file = {
    title: 'starts',
    protocol: { command: words, speaks: 'maelstrom' },
    cluster: { nodes: 3 },
    maelstrom: { workload: 'broadcast', ticks: 100, rate: 50 },
  };
  const scenario = readScenarioFile(JSON.stringify(file), 'starts.json').build(seed);
  const runner = new CommandRunner(words, PROGRAMS);
  runAndJudge(withRunner(scenario, words, runner));
}
