import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { type Key, requestId } from '../../../../src/base/model/ids.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import { DurableState } from '../../../../src/store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { FLOOR_KEY } from '../../../../src/store/node/replication/ballot-floor.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { getStore } from '../../../../src/store/simulated/store-node.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { AgreedNode } from '../ownership/agreed-node.ts';
import { epochOf } from '../ownership/epochs.ts';
import { kinds, sends } from '../recorded-effects.ts';
import { recordAt, SOME_KEY } from '../replication/records.ts';

const PROMISE: LogEntry = { kind: 'promise', key: SOME_KEY, ballot: recordAt(8).version };
const floor = recordAt(9).version;
const FLOOR: LogEntry = { kind: 'promise', key: FLOOR_KEY, ballot: floor };
const retired = (held: readonly Key[] = [], round = 1, incarnation = 1): Message => ({
  kind: 'retired',
  incarnation,
  round,
  held,
});

function startReplica(entries: readonly LogEntry[]): AgreedNode {
  const replica = new AgreedNode(entries, [1, 2, 3], { retireIntervalTicks: ticks(10) });
  replica.start();
  replica.syncDisk();
  replica.admit(2, 3);
  return replica;
}

const ENDINGS: readonly (readonly [title: string, left: number, end: (replica: AgreedNode) => unknown])[] = [
  ['is dropped when all owners have confirmed', 0, (replica) => replica.receive(3, retired())],
  ['stays while an owner is silent', 1, (replica) => replica.receive(2, retired())],
  ['stays if an owner has a record', 1, (replica) => replica.receive(3, retired([SOME_KEY]))],
  ['stays after a reply to another incarnation', 1, (replica) => replica.receive(3, retired([], 1, 7))],
  [
    'stays if the epoch has changed meanwhile',
    1,
    (replica) => {
      replica.adopt(epochOf(2, [1, 2, 3]));
      replica.receive(3, retired());
    },
  ],
  [
    'stays if it was renewed meanwhile',
    1,
    (replica) => {
      replica.receive(2, {
        kind: 'prepare',
        request: undefined,
        key: SOME_KEY,
        ballot: recordAt(20).version,
      });
      replica.receive(3, retired());
    },
  ],
];

for (const [title, left, end] of ENDINGS)
  test(`a promise without a record ${title}`, (t) => {
    const replica = startReplica([PROMISE]);
    replica.elapse(TIMERS.retire);
    t.like(sends(replica.elapse(TIMERS.retire))[0]?.message, { kind: 'retire', floor, keys: [SOME_KEY] });
    replica.syncDisk();
    replica.receive(2, retired());
    end(replica);
    replica.syncDisk();
    t.is(Math.sign(replica.node.storageSize.bytes), left);
  });

test('an owner confirms a floor when it is durable, and names the keys that it has', (t) => {
  const replica = startReplica([{ kind: 'put', record: recordAt(4) }]);
  t.deepEqual(
    kinds(replica.receive(2, { kind: 'retire', incarnation: 1, round: 1, floor, keys: [SOME_KEY] })),
    ['append'],
  );
  t.like(sends(replica.syncDisk())[0]?.message, retired([SOME_KEY]));
});

test('after a snapshot, a restart and a new epoch, the floor refuses proposals and writes, but no repair', (t) => {
  const state = new DurableState();
  state.apply(FLOOR);
  state.apply({ kind: 'epoch', epoch: epochOf(1, [1, 2, 3]), anew: true });
  const replica = startReplica(state.toEntries());
  replica.adopt(epochOf(2, [1, 2, 3]));
  const write = { request: requestId(1), verb: 'put', record: recordAt(8), replicas: [] } as const;
  t.like(sends(replica.receive(2, { kind: 'accept', ...write }))[0]?.message, { higher: floor });
  t.like(sends(replica.receive(2, { kind: 'replicate', ...write }))[0]?.message, {
    judgement: 'promised',
    version: floor,
  });
  replica.receive(2, { kind: 'store', request: undefined, records: [write.record] });
  t.deepEqual(replica.heldKeys, [SOME_KEY]);
});

test('a change of the ring waits until the new owner has the floor', (t) => {
  const replica = startReplica([FLOOR]);
  replica.admit(4);
  const request = sends(replica.adopt(epochOf(2, [1, 2, 3], [1, 2, 3, 4]))).flatMap(({ to, message }) =>
    to === 4 && message.kind === 'retire' ? [message] : [],
  )[0];
  for (const owner of [2, 3, 4]) {
    t.deepEqual(kinds(replica.receive(2, { kind: 'report', epoch: 2 })), []);
    replica.receive(owner, retired([], must(request, 'request').round));
  }
  t.deepEqual(kinds(replica.receive(2, { kind: 'report', epoch: 2 })), ['reported']);
});

test('a replica that has lost entries gets the floor from its peers', (t) => {
  const source = startReplica([FLOOR]);
  source.receive(2, { kind: 'recall', after: undefined, incarnation: 2 });
  const page = must(sends(source.syncDisk())[0], 'page').message;
  const replica = startReplica([
    { kind: 'epoch', epoch: epochOf(1, [1, 2, 3]), anew: false },
    { kind: 'lost', key: undefined },
  ]);
  t.like(replica.receive(2, page)[0], { kind: 'append', entry: FLOOR });
});

test('the swarm ends without a promise for a key that is gone, unless promises are kept forever', (t) => {
  const path = 'testcases/swarm/retired-promises.yaml';
  const file = readScenarioFile(readFileSync(join(repositoryRoot, path), 'utf8'), path);
  const countLeft = (scenario: ReturnType<typeof file.build>): number => {
    const { world } = simulate(scenario);
    const nodes = scenario.hosts.flatMap((_, index) => getStore(world.host(index + 1).node) ?? []);
    return nodes.reduce((sum, node) => sum + node.storageSize.unusedPromiseCount, 0);
  };
  for (let seed = 1; seed <= (process.env['SOAK'] === undefined ? 1 : 40); seed += 1)
    t.is(countLeft(file.build(seed)), 0, `seed ${seed}`);
  const scenario = file.build(1);
  t.true(countLeft({ ...scenario, settings: { ...scenario.settings, retireIntervalTicks: ticks(0) } }) > 0);
});
