import test from 'ava';
import { memberRecordsToJson } from '../../../../../src/store/format/membership-json.ts';
import { createTimerId } from '../../../../../src/store/node/core/timer.ts';
import type { Message } from '../../../../../src/store/node/message.ts';
import { LAN } from '../../../../../src/store/node/profiles.ts';
import { LoneNode } from '../../lone-node.ts';
import { type Effect, kinds, sends } from '../../recorded-effects.ts';
import { records } from './records.ts';

const ROUND = createTimerId('gossip', 0);
const PATIENCE = createTimerId('gossip', 1);
const SWIM = { ...LAN, detector: 'swim', rememberMembers: false, cluster: 'blue' } as const;
const { probeIntervalTicks, probeTimeoutTicks } = SWIM;

const withCluster = (message: Message): Message => ({ ...message, cluster: 'blue' }) as Message;

/** Node 1 at the start of its first round, after nodes 2 to `size` have requested all records from it. */
function createNode(size: number): LoneNode {
  const leader = new LoneNode(1, 1, SWIM);
  leader.start();
  for (let id = 2; id <= size; id += 1)
    leader.receive(id, withCluster({ kind: 'exchange', records: records({ member: id, status: 'alive' }) }));
  return leader;
}

/**
 * Starts a round in time.
 * @returns the probed member and the sequence number
 */
function startRound(leader: LoneNode) {
  leader.now += probeIntervalTicks;
  return findProbe(leader.elapse(ROUND));
}

function findProbe(effects: readonly Effect[]) {
  const probe = sends(effects).find(({ message }) => message.kind === 'probe');
  const sequence = probe?.message.kind === 'probe' ? probe.message.sequence : -1;
  return { target: Number(probe?.to), sequence };
}

const suspicions = (effects: readonly Effect[]) =>
  effects.flatMap((effect) =>
    effect.kind === 'note' && effect.note.kind === 'member-suspected' ? [Number(effect.note.member)] : [],
  );

test('a member that does not reply is probed through others, and suspected only when their time is over too', (t) => {
  const leader = createNode(6);
  const { target } = startRound(leader);
  leader.now += probeTimeoutTicks;
  const asked = sends(leader.elapse(PATIENCE));
  t.is(asked.length, SWIM.indirectProbes);
  for (const { to, message } of asked) {
    t.not(Number(to), target);
    t.like(message, { kind: 'probe-for-me', target, cluster: 'blue' });
  }
  leader.now += probeIntervalTicks - probeTimeoutTicks;
  const effects = leader.elapse(ROUND);
  t.deepEqual(suspicions(effects), [target]);
  const told = sends(effects).find(({ to, message }) => Number(to) === target && message.kind === 'rumours');
  t.not(told, undefined, 'the suspected one is told first');
});

test('a member that replies in time, directly or through a helper, is not suspected', (t) => {
  for (const way of ['direct', 'helper']) {
    const leader = createNode(5);
    const { target, sequence } = startRound(leader);
    const from = way === 'direct' ? target : target === 2 ? 3 : 2;
    leader.now += probeTimeoutTicks;
    if (way === 'helper') leader.elapse(PATIENCE);
    leader.receive(
      from,
      withCluster({ kind: 'probed', sequence, records: records({ member: from, status: 'alive' }) }),
    );
    leader.now += probeIntervalTicks - probeTimeoutTicks;
    t.deepEqual(suspicions(leader.elapse(ROUND)), [], way);
  }
});

test('a node suspects nobody for replies that it missed during its own pause', (t) => {
  const leader = createNode(5);
  startRound(leader);
  leader.now += 10 * probeIntervalTicks;
  t.deepEqual(suspicions(leader.elapse(PATIENCE)), []);
  t.deepEqual(suspicions(leader.elapse(ROUND)), []);
});

test('a node that is suspected or taken for down refutes that with the next higher number', (t) => {
  const leader = createNode(3);
  for (const [refutation, status] of [
    [0, 'suspected'],
    [3, 'down'],
  ] as const) {
    const told = records({ member: 2, status: 'alive' }, { member: 1, status, refutation, accuser: 3 });
    const [answer] = sends(leader.receive(2, withCluster({ kind: 'probe', sequence: 8, records: told })));
    t.is(answer?.message.kind, 'probed');
    const own =
      answer !== undefined && 'records' in answer.message ? answer.message.records : new Int32Array(0);
    t.like(memberRecordsToJson(own as Int32Array)[0], {
      member: 1,
      standing: 'alive',
      refutation: refutation + 1,
    });
  }
});

test('a helper passes the reply on, or reports that there was none', (t) => {
  const leader = createNode(4);
  const ask = withCluster({
    kind: 'probe-for-me',
    sequence: 40,
    target: 3 as never,
    records: records({ member: 2, status: 'alive' }),
  });
  const probe = findProbe(leader.receive(2, ask));
  t.is(probe.target, 3);
  const alive = records({ member: 3, status: 'alive' });
  const passed = sends(
    leader.receive(3, withCluster({ kind: 'probed', sequence: probe.sequence, records: alive })),
  );
  t.like(passed[0], { to: 2 as never, message: { kind: 'probed', sequence: 40 } });
  const second = findProbe(leader.receive(2, ask));
  const silent = sends(leader.elapse(createTimerId('gossip', 4 + second.sequence)));
  t.like(silent[0], { to: 2 as never, message: { kind: 'not-probed', sequence: 40 } });
});

test('a node of another cluster is refused, once for each attempt, and ignored otherwise', (t) => {
  const leader = createNode(3);
  const alive = records({ member: 9, status: 'alive' });
  const refused = sends(leader.receive(9, { kind: 'exchange', records: alive, cluster: 'green' }));
  t.deepEqual(
    refused.map(({ to, message }) => [Number(to), message]),
    [[9, { kind: 'refused', cluster: 'blue' }]],
  );
  t.deepEqual(leader.receive(9, { kind: 'rumours', records: alive, cluster: 'green' }), []);
  t.deepEqual([...leader.node.members()], [1, 2, 3]);
  const newcomer = new LoneNode(4, 1, SWIM);
  newcomer.start();
  t.deepEqual(kinds(newcomer.receive(1, { kind: 'refused', cluster: 'green' })), ['note']);
});
