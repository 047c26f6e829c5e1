import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { buildRequested } from '../../src/runner/report/session/build-requested.ts';
import { Session } from '../../src/runner/report/session/session.ts';
import { labelVerdict } from '../../src/runner/report/terminal/verdict-label.ts';
import { markViolations } from '../../src/web/findings/finding-events.ts';
import { EventTimes } from '../../src/web/world/event-times.ts';
import { repositoryRoot } from '../tidy/repository.ts';

const session = new Session((request) => buildRequested(request));

function opened(file: string, changes: Parameters<Session['open']>[0]['changes'] = []) {
  const text = readFileSync(join(repositoryRoot, 'testcases', file), 'utf8');
  const { run, film: playback } = session.open({ file, text, seed: 1, changes });
  return { run, playback, ...session.getFindings(run) };
}

test('a failed read is explained by the replicas that had crashed', (t) => {
  const [finding, ...others] = opened('read.conf').findings;
  t.is(finding?.what, 'A read of 0FsU9, sent at tick 225, failed at tick 245');
  t.is(finding?.why, 'two of its three replicas, n2 and n3, had just crashed');
  t.deepEqual(finding?.nodes, [2, 3]);
  t.deepEqual(others, []);
});

test('a replica that was cut off before it crashed is blamed on the partition', (t) => {
  const text = `title: a
cluster: { nodes: 3 }
faults:
  - { at: 300, partition: [[n1], [n2, n3]] }
  - { at: 310, operation: { put: k, value: v, by: n1 } }
  - { at: 400, crash: n2 }
end: 600`;
  const { run } = session.open({ file: 'a.yaml', text, seed: 1, changes: [] });
  const [finding] = session.getFindings(run).findings;
  t.regex(finding?.what ?? '', /^A put of k, sent at tick 310, .* at tick 510$/);
  t.regex(finding?.why ?? '', /^two of its three replicas, n. and n., could not be reached from n1$/);
});

test('a read fails no more where its replicas do not crash', (t) => {
  const [finding] = opened('read.conf').findings;
  const fork = opened('read.conf', [{ at: 225, without: finding?.acts ?? [] }]);
  t.deepEqual(fork.findings, []);
  t.is(fork.playback.operations.find(({ request }) => request === 102)?.result, "succeeds with 'value79'");
  t.regex(fork.survival, /a reply to 106 operations, and the group went through 2 crashes/);
});

test('a stale read is explained by the replica that caused it', (t) => {
  const [finding] = opened('museum/a-paused-node-answers-what-it-knew.yaml').findings;
  t.is(finding?.what, 'A read of k returned an outdated value at tick 601');
  t.regex(
    finding?.why ?? '',
    /^n3 was paused from tick 500 to 600, missed the write at tick 550, and still answers 'old'$/,
  );
});

test('a read of an overwritten value is described with both values', (t) => {
  const [finding] = opened('museum/a-slow-clock-loses-writes.yaml').findings;
  t.is(finding?.what, "A read of k returned 'first' at tick 585, after 'second' had been written");
});

test('a fork is judged by the checkers, and gets no points', (t) => {
  const { outcome } = opened('read.conf', [{ at: 60, crash: 'n1' }]).playback;
  t.is(outcome.points, undefined);
  t.regex(outcome.why, /gets no points/);
  t.is(outcome.verdict, 'holds');
  t.true(outcome.rows.length > 0);
});

for (const [verdict, file, change] of [
  ['undecided', 'read.conf', { at: 225, crash: 'n5' }],
  ['undecided', 'read.conf', { at: 160, slow: 'n5', by: 10 }],
  ['holds', 'singlefailure.conf', { at: 160, pause: 'n1' }],
  ['holds', 'msgdropsinglefailure.conf', { at: 160, crash: 'n1' }],
  ['holds', 'multifailure.conf', { at: 160, operation: { create: 'k', value: 'v' } }],
  ['holds', 'create.conf', { at: 160, pause: 'n1' }],
  ['holds', 'read.conf', { at: 160, operation: { delete: '0FsU9' } }],
  ['holds', 'read.conf', { at: 160, operation: { update: '0FsU9', value: 'new' } }],
  ['holds', 'singlefailure.conf', { at: 699, crash: 'n1' }],
  [
    'undecided',
    'clock/what-has-ended-is-not-read-after-a-restart.yaml',
    { at: 550, operation: { update: 'plain', value: 'new' } },
  ],
  ['broken', 'museum/a-slow-clock-loses-writes.yaml', { at: 1, slow: 'n1', by: 1 }],
] as const)
  test(`a fork and its file have the same verdict: ${verdict} for ${file} with ${JSON.stringify(change)}`, (t) => {
    const { run, playback } = opened(file, [change]);
    const text = session.exportScenario(run);
    const { film } = session.open({ file: 'fork.yaml', text, seed: undefined, changes: [] });
    t.is(playback.outcome.verdict, verdict);
    t.like(film.outcome, { verdict, digest: playback.outcome.digest });
  });

test('a fork names a read that its crashes allow to miss a write, and what it has not checked', (t) => {
  const { rows, why } = opened('read.conf', [{ at: 160, slow: 'n5', by: 10 }]).playback.outcome;
  t.regex(rows[0].seen, /^the read of 0FsU9 at tick 275 missed an acknowledged write/);
  t.regex(why, /ignore the joins, which operations succeed/);
});

test('without fixed values, a read fails that misses a write although no replica has crashed', (t) => {
  const text = `title: a
profile: classic
cluster: { nodes: 6 }
faults:
  - { at: 50, partition: [[n1, n2, n3], [n4, n5, n6]] }
  - { at: 150, operation: { create: k, value: v, by: n1 } }
  - { at: 200, operation: { read: k, by: n4 } }
end: 300
expect: { quorum-reads: holds, expected-reads: unchecked }`;
  const { outcome } = session.open({ file: 'a.yaml', text, seed: 1, changes: [] }).film;
  t.is(outcome.verdict, 'broken');
  t.regex(outcome.rows[0].why, /\(read of k\) answered not-found/);
});

test('a testcase that shows a failure may hold once it is changed', (t) => {
  const file = 'museum/a-paused-node-answers-what-it-knew.yaml';
  const acts = opened(file).findings[0]?.acts ?? [];
  t.is(opened(file, [{ at: 1, without: acts }]).playback.outcome.verdict, 'holds');
});

test('every step of a story has a moment, also one that follows from two events', (t) => {
  const { run, playback } = opened('museum/a-paused-node-answers-what-it-knew.yaml');
  const times = new EventTimes(playback.log, playback.outcome.endTick);
  const lines = session.explainFinding(run, 0)?.lines ?? [];
  t.true(lines.some(({ eventIndex }) => !Number.isInteger(eventIndex)));
  for (const { eventIndex, tick } of lines) t.is(Math.ceil(times.timeOf(eventIndex + 1)) - 1, tick);
});

test('one pass answers what the nodes hold of every key of a run', (t) => {
  const { run, playback } = opened('read.conf');
  const counts = session.getRecordCounts(run);
  for (const key of playback.keys.slice(0, 3))
    t.is(session.getKeyHistory(run, key), session.getKeyHistory(run, key));
  t.true(session.getKeyHistory(run, '0FsU9').some(({ value }) => value === 'value79'));
  t.is(session.getRecordCounts(run), counts);
  t.deepEqual(session.getKeyHistory(run, 'no key of the run'), []);
});

const PAUSED = 'museum/a-paused-node-answers-what-it-knew.yaml';

test('a stale read is marked as failed, and the writes before it are not', (t) => {
  const { playback, findings } = opened(PAUSED);
  t.deepEqual(
    markViolations(playback.operations, findings).map(({ end }) => end),
    ['ok', 'ok', 'failed'],
  );
});

test('a failure on purpose is labelled as such, in its testcase and in a fork that keeps it', (t) => {
  const { playback, findings } = opened(PAUSED);
  const origin = playback.outcome;
  const kept = opened(PAUSED, [{ at: 650, crash: 'n2' }]).playback.outcome;
  const mended = opened(PAUSED, [{ at: 1, without: findings[0]?.acts ?? [] }]).playback.outcome;
  t.deepEqual(
    [origin, kept, mended].map((outcome) => [outcome.verdict, labelVerdict(outcome, origin).text]),
    [
      ['holds', 'fails as intended'],
      ['broken', 'still fails'],
      ['holds', 'passed'],
    ],
  );
  t.is(labelVerdict(kept, mended).text, 'failed');
});
