import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { WORKLOAD_NAMES } from '../../../../src/scenario/maelstrom/call-workload.ts';
import { withRunner } from '../../../../src/tester/maelstrom/maelstrom-hosting.ts';
import { readScenarioFile } from '../../../../src/tester/scenario/read.ts';
import { CommandRunner } from '../../../../src/tester/services/native/program-runner.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';

const folder = join(repositoryRoot, 'testcases/programs');

/** How nodes that pass every workload are started, by their language; undefined where that is not installed. */
export const CORRECT_NODES: Readonly<Record<string, string | undefined>> = {
  JavaScript: `${process.execPath} ./everything.mjs`,
  Python: findPython(),
};

/** The interpreter itself: what PATH leads to may be a script that looks for it at each start. */
function findPython(): string | undefined {
  if (spawnSync('python3', ['--version']).status !== 0) return undefined;
  const path = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' });
  return `${path.trim()} -S -E ./everything.py`;
}

/** Each seed has one of the workloads, in turn. @returns what was not as it must be, and the digest of the run */
export function playWorkload(
  command: string,
  seed: number,
): { readonly workload: string; readonly wrong: readonly string[]; readonly digest: string } {
  const workload = WORKLOAD_NAMES[seed % WORKLOAD_NAMES.length] ?? 'echo';
  const words = `${command} ${workload}`;
  const file = {
    title: workload,
    protocol: { command: words, speaks: 'maelstrom' },
    cluster: { nodes: 2 },
    network: { latency: { min: 1, max: 10 } },
    maelstrom: { workload, ticks: 500, rate: 40 },
    expect: { [workload]: 'holds' },
  };
  const scenario = readScenarioFile(JSON.stringify(file), `${workload}.json`).build(seed);
  const runner = new CommandRunner(words, folder);
  const { judged, digest } = runAndJudge(withRunner(scenario, words, runner));
  const wrong = judged.rows.filter(({ met }) => !met).map(({ checker, seen }) => `${checker}: ${seen}`);
  return { workload, wrong, digest };
}
