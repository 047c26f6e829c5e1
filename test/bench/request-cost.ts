/** The CPU time of requests beside 0.6.0, and of a large cluster beside a small one. Each is a median of alternating pairs. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeRaftScenario } from '../corpus/raft/raft-store.ts';
import { buildReleased } from '../store/server/build-released.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { isChosen, measureCommand, measureSweep, PYTHON_STORE, writeStore } from './cluster-cost.ts';
import type { Figure } from './measure.ts';

const PAIRS = 5;

async function compare(what: string, bar: number, measureBase, measure): Promise<Figure> {
  const ratios: number[] = [];
  for (let pair = 0; pair < PAIRS; pair += 1)
    ratios.push(
      pair % 2 === 0
        ? (await measure()) / (await measureBase())
        : (1 / (await measureBase())) * (await measure()),
    );
  const value = ratios.sort((a, b) => a - b)[PAIRS >> 1];
  return { what, value, unit: '×', bar, spread: (ratios.at(-1) - ratios[0]) / value };
}

function writeLoad(folder: string, operations: number): string {
  const file = join(folder, 'load.yaml');
  writeFileSync(
    file,
    `services: { db: { port: 8000, command: ./one-value 8000 } }
timeFrom: ready
workload:
  http: { read: { path: '/{key}', value: '{value}' }, put: { path: '/{key}', body: '{value}' } }
  clients: 6
  keys: 1
  think: 1
  operations: ${operations}
expect: { register: linearizable }`,
  );
  return file;
}

export async function* benchRequestCost(): AsyncIterable<Figure> {
  const released = join(buildReleased('0.6.0', true), '../..');
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  const compareVersions = (what: string, bar: number, measure) =>
    compare(
      `${what}, over 0.6.0`,
      bar,
      () => measure(released),
      () => measure(repositoryRoot),
    );
  const measureRun = (root: string, operations: number) =>
    measureCommand(root, [writeLoad(folder, operations)], /passed: /);
  const measureHosts = (hosts: number) =>
    measureSweep(repositoryRoot, writeStore(folder, PYTHON_STORE, hosts), 1);
  try {
    cpSync(join(repositoryRoot, 'test/bench/stores'), folder, { recursive: true });
    execFileSync('cc', ['-O1', '-o', 'one-value', 'one-value.c'], { cwd: folder });
    if (isChosen('request'))
      yield compareVersions(
        'request: one more by HTTP',
        0.5,
        async (root) => (await measureRun(root, 5200)) - (await measureRun(root, 200)),
      );
    if (isChosen('raft'))
      yield compareVersions('raft: a sweep of four seeds', 0.8, (root) =>
        measureSweep(root, writeRaftScenario(folder)),
      );
    if (isChosen('growth'))
      yield compare(
        'growth: one seed with 30 hosts and samples, over three hosts',
        15,
        () => measureHosts(3),
        () => measureHosts(30),
      );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
