import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../../src/base/lib/assert.ts';
import { buildReleased, RELEASED_VERSION } from '../cli/build-released.ts';
import { measureIdleTraffic, SERVER_TASKS } from '../store/node/observe-scenario.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { type Figure, median } from './measure.ts';

const ROUNDS = 3;
const PRINT_USAGE = `process.on('exit', () => console.error(JSON.stringify(process.cpuUsage())))`;

/** A default scenario with hundreds of nodes beside the last release, and what an idle node sends. */
export function benchManyNodes(): readonly Figure[] {
  return [
    ...compareTimes(),
    ...compareIdleTraffic('simulated', ''),
    ...compareIdleTraffic('real', SERVER_TASKS),
  ];
}

function compareTimes(): readonly Figure[] {
  const [program, releasedProgram] = [join(repositoryRoot, 'dist/application.cjs'), buildReleased()];
  const rounds = Array.from({ length: ROUNDS }, () => ({
    released: measureCpuSeconds(releasedProgram, 200),
    ours: measureCpuSeconds(program, 200),
    larger: measureCpuSeconds(program, 500),
  }));
  const of = (select: (round: (typeof rounds)[number]) => number): number => median(rounds.map(select));
  return [
    {
      what: `one of 200 nodes crashes, ${RELEASED_VERSION}`,
      value: of(({ released }) => released),
      unit: 's',
    },
    { what: 'one of 200 nodes crashes', value: of(({ ours }) => ours), unit: 's' },
    { what: 'one of 500 nodes crashes', value: of(({ larger }) => larger), unit: 's' },
    {
      what: `200 nodes against ${RELEASED_VERSION}`,
      value: of(({ ours, released }) => ours / released),
      unit: '×',
      bar: 0.45,
    },
    { what: '500 nodes against 200', value: of(({ ours, larger }) => larger / ours), unit: '×', bar: 8 },
  ];
}

function measureCpuSeconds(program: string, nodes: number): number {
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    writeFileSync(
      join(cwd, 'many.yaml'),
      `title: One of many nodes crashes
cluster: { nodes: ${nodes} }
workload: { clients: 5, keys: 100 }
faults: [{ at: 500, crash: n2 }]
end: 2000
`,
    );
    writeFileSync(join(cwd, 'usage.cjs'), PRINT_USAGE);
    const words = ['--require', './usage.cjs', program, 'many.yaml', '--quiet'];
    const { status, stderr } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
    assert(status === 0, 'the scenario has failed:', stderr);
    const { user, system }: NodeJS.CpuUsage = JSON.parse(stderr);
    return (user + system) / 1_000_000;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

function compareIdleTraffic(tasks: string, settings: string): readonly Figure[] {
  const [few, many] = [measureIdleTraffic(20, settings), measureIdleTraffic(200, settings)];
  const name = `idle, tasks of a ${tasks} node`;
  return [
    { what: `${name}: messages a second among 200`, value: many.messages, unit: '' },
    { what: `${name}: messages, 200 against 20`, value: many.messages / few.messages, unit: '×', bar: 2 },
    { what: `${name}: bytes but gossip, 200 against 20`, value: many.bytes / few.bytes, unit: '×', bar: 2 },
  ];
}
