import { mock } from 'node:test';
import test from 'ava';
import { type NodeId, nodeId } from '../../../src/base/model/ids.ts';
import { DEFAULT_SEAT } from '../../../src/store/node/membership/seat.ts';
import { createFirstEpoch, type Epoch } from '../../../src/store/node/ownership/epoch.ts';
import { ClusterJoiner } from '../../../src/store/server/cluster-joiner.ts';
import { readConfiguration } from '../../../src/store/server/configuration.ts';
import { MESSAGE_FORMAT } from '../../../src/store/server/grpc/frame.ts';
import { HttpClient } from '../../../src/store/server/http-client.ts';
import { createLogger } from '../../../src/store/server/log.ts';
import { toStorageError } from '../../../src/store/server/storage/storage-error.ts';
import { Tokens } from '../../../src/store/server/tokens.ts';
import { until } from './running.ts';

const PEER = {
  format: MESSAGE_FORMAT,
  cluster: 'ours',
  self: { node: nodeId(2), incarnation: 1, address: '127.0.0.1:2' },
  replicas: 3,
};

type FounderRuntime = { epoch: Epoch | undefined; readonly core: undefined };

/** A node in no cluster, or its founder, whose folder cannot be written at first, since too many files are open. */
function openJoiner(founderRuntime?: FounderRuntime, join: string[] = []) {
  const calls: string[] = [];
  const saved: object[] = [];
  const booted: (readonly NodeId[])[] = [];
  const updateIdentity = (identity: object): void => {
    saved.push(identity);
    if (saved.length > 1) return;
    throw toStorageError(Object.assign(new Error('too many open files'), { code: 'EMFILE' }), 'here');
  };
  const joiner = new ClusterJoiner(
    {
      configuration: { ...readConfiguration([]), join },
      folder: {
        isFounder: founderRuntime !== undefined,
        nodeId: nodeId(1),
        replicationFactor: undefined,
        updateIdentity,
      },
      address: '127.0.0.1:1',
      log: createLogger('silent'),
      httpClient: new HttpClient({ tokens: new Tokens({}), tls: undefined }),
    },
    {
      mesh: {
        dial: () => {},
        reconnect: () => calls.push('reconnect'),
        connected: () => [],
        getLatestHello: () => undefined,
      },
      runtime: founderRuntime,
      isClosing: false,
      unreachableOwners: [],
      boot: (introducers) => booted.push(introducers),
      stopServing: () => {},
      reset: () => {},
    },
  );
  return { joiner, saved, booted, calls };
}

test('a node that cannot save its new cluster, since too many files are open, founds it later', async (t) => {
  const { joiner, saved, booted } = openJoiner();
  joiner.start(false);
  t.deepEqual(booted, []);
  await until('the start of the node', async () => booted[0]);
  t.deepEqual([saved.length, booted], [2, [[nodeId(1)]]]);
});

test('a node that cannot save which cluster it joins refuses the peer, and joins when that one is back', async (t) => {
  const { joiner, saved, booted } = openJoiner();
  t.regex(joiner.handleHello(PEER) ?? '', /^here cannot be written, because too many connections and files/);
  t.is(joiner.handleHello(PEER), undefined);
  await until('the start of the node', async () => booted[0]);
  t.deepEqual(saved.at(-1), { replicas: 3, founder: false });
  t.deepEqual(booted, [[nodeId(2)]]);
});

test('a founder notices another cluster whose node has connected before the first epoch was durable', async (t) => {
  const runtime: FounderRuntime = { epoch: undefined, core: undefined };
  const { joiner, calls } = openJoiner(runtime);
  const hello = { ...PEER, ring: 'theirs', epoch: 3 };
  t.is(joiner.handleHello(hello), undefined);
  runtime.epoch = createFirstEpoch([{ id: nodeId(1), seat: DEFAULT_SEAT }], 'ours');
  t.is(await until('a new handshake', async () => calls[0]), 'reconnect');
  t.regex(joiner.handleHello(hello) ?? '', /founded separately/);
});

test.serial('the first seed waits longer for a silent seed than for one that is down', (t) => {
  mock.timers.enable({ apis: ['setTimeout'] });
  try {
    const foundedAfterMs = [true, false].map((isDown) => {
      const { joiner, saved } = openJoiner(undefined, ['127.0.0.1:1', PEER.self.address]);
      joiner.start(false);
      if (isDown) joiner.recordFailure(PEER.self.address, 'refused');
      let elapsedMs = 0;
      for (; saved.length === 0 && elapsedMs < 60_000; elapsedMs += 500) mock.timers.tick(500);
      joiner.stop();
      return elapsedMs;
    });
    t.deepEqual(foundedAfterMs, [1_500, 12_000]);
  } finally {
    mock.timers.reset();
  }
});
