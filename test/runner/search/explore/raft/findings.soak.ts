/** With one worker on an idle machine, the time of a search is its processor time. */

import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { loadTestcase } from '../../../../../src/runner/open/load.ts';
import { measureSize } from '../../../../../src/runner/shrink/size.ts';
import { runApplication } from '../../../../cli/application.ts';
import { needs, TRACER } from '../../../../needs.ts';
import { compileRaft, RAFT_BUGS, RAFT_FOLDER, type RaftBug, writeRaftScenario } from './raft-store.ts';

/** Each changes the course of a run, and fixes nothing. */
const EDITS = {
  'a random draw': ['    unsigned random;', '$& getrandom(&random, sizeof random, 0);'],
  'a longer timeout': ['MIN_TIMEOUT_MS = 150', 'MIN_TIMEOUT_MS = 170'],
  'one more message': [
    'if (peer != options.self) call_peer(call, "/raft/vote", body);',
    '$&\n    if (peer != options.self) call_peer(call, "/raft/health", "");',
  ],
} as const;

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-raft-')));
test.after.always(() => rmSync(folder, { recursive: true }));
const findings = new Map<RaftBug, string>();

function explore(bug: RaftBug | undefined, ...flags: readonly string[]) {
  return runApplication(
    ['explore', writeRaftScenario(folder, bug), '--workers', '1', ...flags],
    folder,
    {},
    400_000,
  );
}

const getMedian = (values: readonly number[]) =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Infinity;

needs(TRACER, 'cc').serial(
  'a search of five minutes finds nine bugs, with a median of five faults and 50 lines',
  (t) => {
    const sizes = RAFT_BUGS.flatMap((bug) => {
      const [, file] = /explain (\S+)/.exec(explore(bug, '--time', '5m').stdout) ?? [];
      if (file === undefined) return [];
      findings.set(bug, file);
      const { source, build, seed } = loadTestcase(join(folder, file));
      return [
        { bug, faults: measureSize(build(seed)).faults, lines: source.text.trimEnd().split('\n').length },
      ];
    });
    t.log(sizes);
    t.true(sizes.length >= 9);
    t.true(getMedian(sizes.map(({ faults }) => faults)) <= 5);
    t.true(getMedian(sizes.map(({ lines }) => lines)) <= 50);
  },
);

needs(TRACER, 'cc').serial(
  'after harmless edits, 13 of 15 searches near a finding fail, and none without the bug',
  (t) => {
    const chosen = [...findings].slice(0, 5);
    const search = (bug: RaftBug | undefined, file: string) =>
      explore(bug, '--near', file, '--time', '2m', '--out', 'again').status;
    const trials = Object.entries(EDITS).flatMap(([edit, [before, after]]) => {
      const [sources, text] = [join(folder, 'edited'), readFileSync(join(RAFT_FOLDER, 'election.c'), 'utf8')];
      t.true(text.includes(before));
      cpSync(RAFT_FOLDER, sources, { recursive: true });
      writeFileSync(join(sources, 'election.c'), text.replace(before, after));
      rmSync(join(folder, 'raft'));
      compileRaft(folder, sources);
      return chosen.map(([bug, file]) => ({ edit, bug, status: search(bug, file) }));
    });
    t.log(trials);
    for (const [bug, file] of chosen) t.is(search(undefined, file), 0, bug);
    t.true(trials.filter(({ status }) => status === 1).length >= 13);
  },
);
