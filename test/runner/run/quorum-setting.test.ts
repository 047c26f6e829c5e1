import test from 'ava';
import { formatSettings } from '../../../src/runner/explain/format-settings.ts';
import { recordRun } from '../../../src/runner/explain/recording.ts';
import { toFileFields } from '../../../src/runner/open/parse/format-scenario.ts';
import { parseScenario } from '../../../src/runner/open/parse/scenario-file.ts';
import { judge } from '../../../src/runner/run/judge.ts';
import { simulate } from '../../../src/runner/run/simulate.ts';
import { buildScenario } from '../../../src/scenario/build.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { resolveSettings } from '../../../src/store/node/profiles.ts';
import { listRemarks } from '../../../src/store/simulated/idle-settings.ts';

/** A put at n1 after the given hosts have crashed. */
function build(settings: string, crashed = 'n3', nodes = 3) {
  const text = `title: a
cluster: { nodes: ${nodes} }
settings: { ${settings} }
faults: [{ at: 300, crash: [${crashed}] }, { at: 310, operation: { put: k, value: v, by: n1 } }]
end: 600
expect: { quorum-arithmetic: holds }`;
  return buildScenario(parseScenario(text, 'a.yaml'), 1);
}

function describeQuorum(scenario: ReturnType<typeof build>): string {
  return formatSettings(scenario, new Set(['quorum']))[0] ?? '';
}

function judgeQuorums(scenario: ReturnType<typeof build>) {
  return recordRun(scenario).judged.rows.find(({ checker }) => checker === 'quorum-arithmetic');
}

test('with an agreed ring, explanations name the majority that the nodes use', (t) => {
  t.regex(describeQuorum(build('quorum: 1')), /^N = 3 replicas, R = W = 2 /);
  t.regex(describeQuorum(build('replicas: 5', 'n3', 5)), /^N = 5 replicas, R = W = 3 /);
  t.regex(describeQuorum(build('replicas: 5')), /^N = 3 replicas, R = W = 2 /);
});

test('a quorum that has no effect gets a remark, which is not written into files', (t) => {
  const scenario = build('quorum: 3');
  t.regex(listRemarks(scenario).join(), /^quorum: 3 has no effect.*agreedRing: off/);
  t.is(toFileFields(scenario, 'exact')['remarks'], undefined);
  t.like(judgeQuorums(scenario), { verdict: 'holds', seen: '1 success' });
  t.deepEqual(listRemarks(build('quorum: 2')), []);
});

test('every profile has the remark exactly if it ignores the quorum', (t) => {
  for (const profile of ['classic', 'drill', 'lan']) {
    const text = `title: a\nprofile: ${profile}\nsettings: { quorum: 1 }`;
    const scenario = buildScenario(parseScenario(text, 'a.yaml'), 1);
    t.is(listRemarks(scenario).length > 0, resolveSettings(scenario).quorum !== 1, profile);
  }
});

test('without an agreed ring, the nodes and the explanations use the quorum of the file', (t) => {
  const scenario = build('quorum: 1, agreedRing: off', 'n2, n3');
  t.deepEqual(listRemarks(scenario), []);
  t.regex(describeQuorum(scenario), /R = W = 1 /);
  t.like(judgeQuorums(scenario), { verdict: 'holds', seen: '1 success' });
});

test('the checker demands a majority wherever the nodes need one', (t) => {
  // The nodes use a quorum of one; only the settings that the checker sees differ.
  const scenario = build('quorum: 1, agreedRing: off', 'n2, n3');
  const events: RareEvent[] = [];
  simulate(scenario, { onRareEvent: (event) => void events.push(event) });
  for (const change of [{ agreedRing: true }, { level: 'linearizable' }] as const) {
    const { rows } = judge({ ...scenario, settings: { ...scenario.settings, ...change } }, events);
    t.regex(rows[0]?.witness?.why ?? '', /succeeded with 1 replica of 2 required/);
    t.is(rows[0]?.witness?.events.at(-1)?.kind, 'replied');
  }
});

test('readQuorum and writeQuorum each replace the quorum, for the nodes and the explanations', (t) => {
  const scenario = build('readQuorum: 3, writeQuorum: 1, agreedRing: off', 'n2, n3');
  t.regex(describeQuorum(scenario), /R = 3, W = 1 \(R \+ W > N/);
  t.like(judgeQuorums(scenario), { verdict: 'holds', seen: '1 success' });
  t.like(judgeQuorums(build('readQuorum: 1, writeQuorum: 3, agreedRing: off')), { verdict: 'undecided' });
  t.regex(listRemarks(build('writeQuorum: 1')).join(), /^writeQuorum: 1 has no effect.*agreedRing: off/);
  t.regex(describeQuorum(build('writeQuorum: 1')), /R = W = 2 /);
  t.throws(() => build('readQuorum: 4'), { message: /a quorum of 4 among 3 replicas/ });
});

for (const quorums of ['readQuorum: 1, writeQuorum: 3', 'readQuorum: 3, writeQuorum: 1']) {
  test(`the level quorum keeps its promises with ${quorums}`, (t) => {
    const text = `title: a
cluster: { nodes: 5 }
network: { latency: { min: 1, max: 10 } }
settings: { ${quorums}, agreedRing: off, readAsksAll: off }
workload: { kind: registers, clients: 8, keys: 2, operations: 200, start: 300, think: 1 }
end: 1500
expect: { register: monotonic reads and read your writes, quorum-reads: holds, quorum-arithmetic: holds, all-answered: holds }`;
    const { rows } = recordRun(buildScenario(parseScenario(text, 'a.yaml'), 1)).judged;
    t.deepEqual(
      rows.filter(({ met }) => !met),
      [],
    );
  });
}

test('a create with judgeByQuorum is refused, and not stored, if W replicas do not exist', (t) => {
  const text = `title: a
cluster: { nodes: 2 }
settings: { readQuorum: 1, writeQuorum: 3, agreedRing: off, judgeByQuorum: on }
faults: [{ at: 300, operation: { create: k, value: v } }]
end: 900`;
  const results: unknown[] = [];
  simulate(buildScenario(parseScenario(text, 'a.yaml'), 1), {
    onRareEvent: (event) => void (event.kind === 'replied' && results.push(event.outcome)),
  });
  t.deepEqual(results, [{ kind: 'failed', reason: 'unavailable' }]);
});
