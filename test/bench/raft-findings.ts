/** Rates of finding the bugs of the Raft store. With one worker on an idle machine, the time of a search is its CPU time. */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../src/base/lib/assert.ts';
import { measureSize } from '../../src/runner/shrink/size.ts';
import type { StoreTable } from '../../src/tester/grade/report/report.ts';
import { loadTestcase } from '../../src/tester/load.ts';
import { runApplication } from '../cli/application.ts';
import {
  compileRaft,
  RAFT_BUGS,
  RAFT_FOLDER,
  type RaftBug,
  writeRaftScenario,
} from '../tester/corpus/raft/raft-store.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import type { Figure } from './measure.ts';

const FOLDER = join(repositoryRoot, 'out/bench/raft-findings');

/** Each changes the course of a run, and fixes nothing. */
const EDITS = {
  'a random draw': ['    unsigned random;', '$& getrandom(&random, sizeof random, 0);'],
  'a longer timeout': ['MIN_TIMEOUT_MS = 150', 'MIN_TIMEOUT_MS = 170'],
  'one more message': [
    'if (peer != options.self) call_peer(call, "/raft/vote", body);',
    '$&\n    if (peer != options.self) call_peer(call, "/raft/health", "");',
  ],
} as const;

/** How many bugs `explore` finds, how small the findings are, and how often `--near` finds them after a harmless edit. */
export async function* benchRaftFindings(): AsyncGenerator<Figure> {
  emptyFolder();
  const findings = RAFT_BUGS.flatMap((bug) => {
    const [, file] = /explain (\S+)/.exec(search('explore', bug, '--time', '5m').stdout) ?? [];
    if (file === undefined) return [];
    const { source, build, seed } = loadTestcase(join(FOLDER, file));
    return [
      { bug, file, faults: measureSize(build(seed)).faults, lines: source.text.trimEnd().split('\n').length },
    ];
  });
  const searches = RAFT_BUGS.map((name) => ({ name, isFound: findings.some(({ bug }) => bug === name) }));
  yield* countFound('explore in five minutes', searches, 9);
  for (const [size, bar] of [
    ['faults', 5],
    ['lines', 50],
  ] as const) {
    const values = findings.map((finding) => finding[size]).sort((a, b) => a - b);
    yield {
      what: `${size} of the median finding`,
      value: values[values.length >> 1] ?? Infinity,
      unit: '',
      bar,
    };
  }
  const trials = Object.entries(EDITS).flatMap(([edit, [before, after]]) => {
    const [sources, text] = [join(FOLDER, 'edited'), readFileSync(join(RAFT_FOLDER, 'election.c'), 'utf8')];
    assert(text.includes(before), `election.c has ${before}`);
    cpSync(RAFT_FOLDER, sources, { recursive: true });
    writeFileSync(join(sources, 'election.c'), text.replace(before, after));
    rmSync(join(FOLDER, 'raft'));
    compileRaft(FOLDER, sources);
    return findings.slice(0, 5).map(({ bug, file }) => ({
      name: `${bug} after ${edit}`,
      isFound: search('explore', bug, '--near', file, '--time', '2m', '--out', 'again').status === 1,
    }));
  });
  yield* countFound('--near in two minutes', trials, 13);
}

/** Whether `grade` finds a bug of consensus in a store that also lacks its syncs. */
export function benchHiddenBugs(): readonly Figure[] {
  emptyFolder();
  compileRaft(FOLDER, undefined, ['-Dfsync=isatty']);
  const bugs = ['deposed-leader-reads', 'stale-append-cuts-log', 'read-before-first-commit'] as const;
  const trials = bugs.map((bug) => {
    const { rows, failures }: StoreTable = JSON.parse(search('grade', bug, '--time', '5m', '--json').stdout)
      .stores[0];
    const titles = rows
      .filter(({ name, mixes = [name], promised }) => promised && !/crash/.test(mixes.join()))
      .map(({ title }) => title);
    return { name: bug, isFound: failures.some(({ situation }) => titles.includes(situation)) };
  });
  return countFound('grade behind missing syncs', trials, bugs.length);
}

function emptyFolder(): void {
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
}

function search(command: string, bug: RaftBug, ...flags: readonly string[]) {
  return runApplication(
    [command, writeRaftScenario(FOLDER, bug), '--workers', '1', ...flags],
    FOLDER,
    {},
    900_000,
  );
}

/** Returns the count, and a line for each miss. */
function countFound(
  method: string,
  trials: readonly { name: string; isFound: boolean }[],
  least: number,
): readonly Figure[] {
  const misses = trials.filter(({ isFound }) => !isFound);
  return [
    {
      what: `found by ${method}, of ${trials.length}`,
      value: trials.length - misses.length,
      unit: '',
      least,
    },
    ...misses.map(({ name }) => ({ what: `missed by ${method}: ${name}`, value: 1, unit: '' })),
  ];
}
