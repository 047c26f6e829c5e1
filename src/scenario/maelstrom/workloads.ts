/** Generates the requests of clients for each workload of Maelstrom. */
import type { Dice } from '../../lib/random.ts';
import type { CallBody, CallPlan, CallWorkload, MaelstromWorkload } from './call-workload.ts';
import { createTopology } from './topology.ts';

const READ: CallBody = { type: 'read' };

/** Half of the requests read, the others write 0, 1, 2 … */
function createReadOrWrite(write: (value: number) => CallBody): CallWorkload['createGenerator'] {
  return () => {
    let next = 0;
    return (dice) => {
      if (dice.below(2) === 0) return READ;
      next += 1;
      return write(next - 1);
    };
  };
}

function createCounterWorkload(delta: (dice: Dice) => number): CallWorkload {
  return {
    createGenerator: () => (dice) => (dice.below(2) === 0 ? READ : { type: 'add', delta: delta(dice) }),
    finalCalls: [READ],
  };
}

/**
 * Number of requests to one key before the next one, since long histories of a key take long to check. Source:
 * jepsen/tests/linearizable_register.clj.
 */
const REQUESTS_PER_KEY = 20;
const VALUES = 5;

const linKv: CallWorkload = {
  createGenerator: ({ nodes, clients }) => {
    const concurrentKeys = Math.max(1, Math.floor(clients / (2 * nodes.length)));
    let count = 0;
    return (dice) => {
      const key =
        Math.floor(count / (REQUESTS_PER_KEY * concurrentKeys)) * concurrentKeys + (count % concurrentKeys);
      count += 1;
      const value = () => dice.below(VALUES);
      if (dice.below(2) === 0) return { type: 'read', key };
      return dice.below(3) === 0
        ? { type: 'write', key, value: value() }
        : { type: 'cas', key, from: value(), to: value() };
    };
  },
};

/** Number of concurrent logs, and of requests before a client chooses other logs to read. */
const LOGS = 4;
const REQUESTS_PER_ASSIGNMENT = 8;

const kafka: CallWorkload = {
  createGenerator: ({ maxWritesPerKey }) => {
    let sent = 0;
    return (dice) => {
      const firstLog = Math.floor(sent / (LOGS * maxWritesPerKey)) * LOGS;
      const key = () => `${firstLog + dice.below(LOGS)}`;
      if (dice.below(REQUESTS_PER_ASSIGNMENT) === 0)
        return { type: 'assign', keys: [...new Set([key(), key(), key()])].sort() };
      if (dice.below(2) === 0) return { type: 'poll' };
      sent += 1;
      return { type: 'send', key: key(), msg: sent };
    };
  },
  finalCalls: [{ type: 'poll-all' }],
};

/** The requests of clients in each workload of Maelstrom. */
export const WORKLOADS: Readonly<Record<MaelstromWorkload, CallWorkload>> = {
  broadcast: {
    createSetupCall: ({ topology, nodes }) => ({
      type: 'topology',
      topology: createTopology(topology, nodes),
    }),
    createGenerator: createReadOrWrite((message) => ({ type: 'broadcast', message })),
    finalCalls: [READ],
  },
  echo: { createGenerator: () => (dice) => ({ type: 'echo', echo: `Please echo ${dice.below(128)}` }) },
  'g-counter': createCounterWorkload((dice) => dice.below(5)),
  'g-set': {
    createGenerator: createReadOrWrite((element) => ({ type: 'add', element })),
    finalCalls: [READ],
  },
  kafka,
  'lin-kv': linKv,
  'pn-counter': createCounterWorkload((dice) => dice.below(10) - 5),
  'txn-list-append': { createGenerator: drawTransactions('append') },
  'txn-rw-register': { createGenerator: drawTransactions('w') },
  'unique-ids': { createGenerator: () => () => ({ type: 'generate' }) },
};

/**
 * Random transactions on a few keys at a time. A key is replaced by a new one after enough writes. The first
 * key is chosen half of the time, the next a quarter, and so on. Source: `wr-txns` in elle/rw_register.clj and
 * its exponential distribution.
 * @param write name of the write operation
 */
function drawTransactions(write: 'append' | 'w'): (plan: CallPlan) => (dice: Dice) => CallBody {
  return ({ keyCount, maxTxnLength, maxWritesPerKey }) => {
    const activeKeys = Array.from({ length: keyCount }, (_, key) => ({ key, writes: 0 }));
    let newestKey = keyCount - 1;
    const drawStep = (dice: Dice) => {
      let index = 0;
      while (index < activeKeys.length - 1 && dice.below(2) === 0) index += 1;
      const chosenKey = activeKeys[index] ?? { key: 0, writes: 0 };
      if (dice.below(2) === 0) return ['r', chosenKey.key, null];
      chosenKey.writes += 1;
      if (chosenKey.writes >= maxWritesPerKey) {
        newestKey += 1;
        activeKeys[index] = { key: newestKey, writes: 0 };
      }
      return [write, chosenKey.key, chosenKey.writes];
    };
    return (dice) => ({
      type: 'txn',
      txn: Array.from({ length: 1 + dice.below(maxTxnLength) }, () => drawStep(dice)),
    });
  };
}
