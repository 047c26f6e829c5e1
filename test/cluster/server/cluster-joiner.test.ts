import { mock } from 'node:test';
import test, { type ExecutionContext } from 'ava';
import { type NodeId, nodeId } from '../../../src/base/model/ids.ts';
import { ClusterJoiner } from '../../../src/cluster/server/cluster-joiner.ts';
import { readConfiguration } from '../../../src/cluster/server/configuration.ts';
import { MESSAGE_FORMAT } from '../../../src/cluster/server/grpc/frame.ts';
import { HttpClient } from '../../../src/cluster/server/http-client.ts';
import { createLogger } from '../../../src/cluster/server/log.ts';
import { toStorageError } from '../../../src/cluster/server/storage/storage-error.ts';
import { Tokens } from '../../../src/cluster/server/tokens.ts';
import { DurableState } from '../../../src/store/node/durability/durable-state.ts';
import type { GatedNode } from '../../../src/store/node/identity/gated-node.ts';
import { until } from '../../until.ts';

const PEER = {
  format: MESSAGE_FORMAT,
  cluster: 'ours',
  self: { node: nodeId(2), incarnation: 1, address: '127.0.0.1:2' },
  replicas: 3,
  epoch: 2,
};

/** A node in no cluster, whose folder cannot be written at first, since too many files are open. */
function openJoiner(t: ExecutionContext, join: string[] = []) {
  const saved: object[] = [];
  const booted: (readonly NodeId[])[] = [];
  const saveFacts = (facts: object): void => {
    saved.push(facts);
    if (saved.length > 1) return;
    throw toStorageError(Object.assign(new Error('too many open files'), { code: 'EMFILE' }), 'here');
  };
  const joiner = new ClusterJoiner(
    {
      configuration: { ...readConfiguration([]), cluster: 'ours', join },
      folder: { nodeId: nodeId(1), facts: { isFounder: false, replicas: undefined }, saveFacts },
      address: '127.0.0.1:1',
      log: createLogger('silent'),
      httpClient: new HttpClient({ tokens: new Tokens({}), tls: undefined }),
    },
    {
      mesh: { dial: () => {}, announce: () => {}, listHellos: () => [] },
      get runtime() {
        return booted.length === 0 ? undefined : { gatedNode: {} as GatedNode, receive: () => {} };
      },
      isClosing: false,
      unreachableOwners: [],
      getState: () => new DurableState(),
      boot: ({ introducers }) => booted.push(introducers),
      stopServing: () => {},
      reset: () => {},
    },
  );
  t.teardown(() => joiner.stop());
  return { joiner, saved, booted };
}

test('a node that cannot save its new cluster, since too many files are open, founds it later', async (t) => {
  const { joiner, saved, booted } = openJoiner(t);
  joiner.start();
  t.deepEqual(booted, []);
  await until('the start of the node', async () => booted[0]);
  t.deepEqual([saved.length, booted], [2, [[nodeId(1)]]]);
});

test('a node that cannot save which cluster it joins refuses the peer, and joins when that one is back', async (t) => {
  const { joiner, saved, booted } = openJoiner(t);
  t.regex(joiner.handleHello(PEER) ?? '', /^here cannot be written, because too many connections and files/);
  t.is(joiner.handleHello(PEER), undefined);
  await until('the start of the node', async () => booted[0]);
  t.like(saved.at(-1), { replicas: 3, isFounder: false });
  t.deepEqual(booted, [[nodeId(2)]]);
});

test('a founder notices another cluster whose node has connected before the first epoch was durable', async (t) => {
  const { joiner, booted } = openJoiner(t);
  joiner.start();
  await until('the start of the node', async () => booted[0]);
  t.regex(joiner.handleHello({ ...PEER, ring: 'theirs', epoch: 3 }) ?? '', /founded separately/);
  t.regex(joiner.warning ?? '', /another cluster runs at 127.0.0.1:2/);
});

test.serial('the first seed waits longer for a silent seed than for one that is down', (t) => {
  mock.timers.enable({ apis: ['setInterval'] });
  try {
    const foundedAfterMs = [true, false].map((isDown) => {
      const { joiner, saved } = openJoiner(t, ['127.0.0.1:1', PEER.self.address]);
      joiner.start();
      if (isDown) joiner.recordFailure(PEER.self.address, 'refused');
      let elapsedMs = 0;
      for (; saved.length === 0 && elapsedMs < 60_000; elapsedMs += 250) mock.timers.tick(250);
      joiner.stop();
      return elapsedMs;
    });
    t.deepEqual(foundedAfterMs, [1_500, 12_000]);
  } finally {
    mock.timers.reset();
  }
});
