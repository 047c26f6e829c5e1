import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { findFailures } from '../../../src/runner/report/recording/find-failures.ts';
import { playScenario } from '../../../src/runner/report/recording/played-run.ts';
import { buildRequested } from '../../../src/runner/report/session/build-requested.ts';
import { Session } from '../../../src/runner/report/session/session.ts';
import { createBadge } from '../../../src/runner/report/terminal/damage.ts';
import { compareOperations, describeComparison } from '../../../src/web/branches/changed-results.ts';
import { describeFork } from '../../../src/web/findings/fork-headline.ts';
import { temporaryFolder, testcases } from '../../cli/application.ts';
import { loadTestcase } from '../../runner/open/loader.ts';
import { KEEPS_SURPLUS, MOVE, writeNode } from '../../store/own/edited-node.ts';

const read = (file: string) => readFileSync(join(testcases, file), 'utf8');

/** Returns the original run, and a function that forks it. */
function open(file: string, text = read(file), nodeFile?: string) {
  const withNode = nodeFile && loadTestcase(join(testcases, file), { protocol: nodeFile }).build(1);
  const session = new Session((request) =>
    buildRequested(request, undefined, { buildWithNode: () => withNode, buildMeasured: () => undefined }),
  );
  const play = (changes) => {
    const { run, film } = session.open({ file, text, seed: 1, changes });
    return { playback: film, ...session.getFindings(run) };
  };
  const parent = play([]);
  const fork = (change) => {
    const branch = { ...play([change]), forkedAt: change.at };
    const effect = describeComparison(compareOperations(parent.playback, branch.playback));
    const selected = branch.findings.find(({ to }) => to >= change.at);
    return {
      headline: describeFork(branch, parent, effect, selected),
      badge: createBadge(branch.playback.outcome, parent.playback.outcome).text,
    };
  };
  return { parent, fork };
}

const WRONG_READ = `title: a
profile: classic
cluster: { nodes: 4 }
faults: [{ at: 50, operation: { read: k, expect: v, by: n1 } }]
end: 200`;

test('a failure is gone if its check passes in the fork', (t) => {
  const text = `title: a
profile: classic
cluster: { nodes: 4 }
faults: [{ at: 50, partition: [[n1, n2], [n3, n4]] }]
end: 200
expect: { ring-agreement: holds }`;
  const { parent, fork } = open('a.yaml', text);
  const { headline, badge } = fork({ at: 50, without: parent.findings[0].acts });
  t.regex(headline, /^The failure is gone\./);
  t.is(badge, 'passed');
});

test('a failure is not gone if its check is undecided in the fork', (t) => {
  const { fork } = open('a.yaml', WRONG_READ);
  const { headline, badge } = fork({ at: 20, operation: { create: 'k', value: 'v', by: 'n1' } });
  t.regex(headline, /\. Whether the failure is gone is undecided: your create at tick 20 outdates/);
  t.is(badge, 'undecided');
});

test('a check that has failed before the fork still fails in its headline', (t) => {
  t.is(
    open('a.yaml', WRONG_READ).fork({ at: 150, slow: 'n1', by: 1 }).headline,
    'The failure remains. A read of k should find v, and found nothing',
  );
});

test('a write to another key leaves the stated results in force', (t) => {
  const { headline, badge } = open('a.yaml', WRONG_READ).fork({
    at: 20,
    operation: { create: 'j', value: 'v' },
  });
  t.regex(headline, /succeeds.*\. The failure remains\./);
  t.is(badge, 'failed');
});

test('a fork cannot clear a node that has missed its points', (t) => {
  const { parent, fork } = open(
    'multifailure.conf',
    undefined,
    writeNode(t, [['this.node.joined(member);', 'if (member !== 9) this.node.joined(member);']]),
  );
  t.regex(parent.survival, /^The run did not meet its expectations: .* \(\d+ of 10 points\)/);
  t.deepEqual(fork({ at: 600, slow: 'n1', by: 1 }), {
    headline: 'Whether the failure is gone is undecided: a changed run gets no points',
    badge: 'passed, but the failure is not checked',
  });
});

test('a fork cannot clear a node with an impossible state', (t) => {
  const { fork } = open(`own-node/${MOVE}`, undefined, writeNode(t, [KEEPS_SURPLUS]));
  const { headline, badge } = fork({ at: 20, operation: { read: 'unused' } });
  t.regex(headline, /is undecided: the state of a changed run is not checked$/);
  t.is(badge, 'passed, but the failure is not checked');
});

test('an undecided run does not say that nothing failed', (t) => {
  t.deepEqual(open('singlefailure.conf').fork({ at: 100, without: [0] }), {
    headline: 'The run is undecided (detector-completeness): no node stayed down for 25 ticks',
    badge: 'undecided',
  });
});

test("a request that an own node never answers is one of the run's failures", (t) => {
  const text = `title: a
profile: classic
cluster: { nodes: 4 }
faults: [{ at: 50, operation: { read: k, by: n1 } }]
expect: { all-answered: unchecked }
end: 400`;
  const file = join(temporaryFolder(t), 'a.yaml');
  writeFileSync(file, text);
  const protocol = writeNode(t, [
    ['this.node.reply(request, operation.kind', 'void (request, operation.kind'],
  ]);
  const run = playScenario(loadTestcase(file, { protocol }).build(1));
  t.deepEqual(
    findFailures(run).map(({ what }) => what),
    ['A read of k, sent at tick 50, got no reply'],
  );
});
