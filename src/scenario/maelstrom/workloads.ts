/** Generates the client requests for each workload of Maelstrom, Jepsen's workbench for distributed systems. */
import type { Dice } from '../../base/lib/random.ts';
import type { CallBody } from '../../sim/workloads/workload.ts';
import type { CallWorkload, WorkloadName, WorkloadParameters } from './call-workload.ts';
import { createTopology } from './topology.ts';

const READ: CallBody = { type: 'read' };
/** True half of the time. */
const flipCoin = (dice: Dice): boolean => dice.below(2) === 0;

/** Half of the requests are reads. The others write the unique values 0, 1, 2, … */
function createReadOrWrite(createWrite: (value: number) => CallBody): CallWorkload['createGenerator'] {
  return () => {
    let writeCount = 0;
    return (dice) => {
      if (flipCoin(dice)) return READ;
      writeCount += 1;
      return createWrite(writeCount - 1);
    };
  };
}

function createCounterWorkload(drawDelta: (dice: Dice) => number): CallWorkload {
  return {
    createGenerator: () => (dice) => (flipCoin(dice) ? READ : { type: 'add', delta: drawDelta(dice) }),
    finalCalls: [READ],
  };
}

/**
 * Clients move on to a new key after this many requests, because long histories are slow to check. Source:
 * jepsen/tests/linearizable_register.clj.
 */
const REQUESTS_PER_KEY = 20;
const DISTINCT_VALUES = 5;

const linKv: CallWorkload = {
  createGenerator: ({ nodes, clientCount }) => {
    // One key for each group of two clients per node.
    const concurrentKeys = Math.max(1, Math.floor(clientCount / (2 * nodes.length)));
    let requestCount = 0;
    return (dice) => {
      const round = Math.floor(requestCount / (REQUESTS_PER_KEY * concurrentKeys));
      const key = round * concurrentKeys + (requestCount % concurrentKeys);
      requestCount += 1;
      const drawValue = () => dice.below(DISTINCT_VALUES);
      if (flipCoin(dice)) return { type: 'read', key };
      // Of the other half, a third are writes and the rest compare-and-sets.
      return dice.below(3) === 0
        ? { type: 'write', key, value: drawValue() }
        : { type: 'cas', key, from: drawValue(), to: drawValue() };
    };
  },
};

/** The number of logs in use at a time. */
const ACTIVE_LOGS = 4;
/** On average, one in this many requests assigns the client a new set of logs to poll. */
const REQUESTS_PER_ASSIGNMENT = 8;

const kafka: CallWorkload = {
  createGenerator: ({ maxWritesPerKey }) => {
    let sentCount = 0;
    return (dice) => {
      // Move on to fresh logs once the active ones have had `maxWritesPerKey` messages on average.
      const firstLog = Math.floor(sentCount / (ACTIVE_LOGS * maxWritesPerKey)) * ACTIVE_LOGS;
      const drawKey = () => `${firstLog + dice.below(ACTIVE_LOGS)}`;
      if (dice.below(REQUESTS_PER_ASSIGNMENT) === 0)
        return { type: 'assign', keys: [...new Set([drawKey(), drawKey(), drawKey()])].sort() };
      if (flipCoin(dice)) return { type: 'poll' };
      sentCount += 1;
      return { type: 'send', key: drawKey(), msg: sentCount };
    };
  },
  finalCalls: [{ type: 'poll-all' }],
};

/** All workloads, by name. */
export const WORKLOADS: Readonly<Record<WorkloadName, CallWorkload>> = {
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
  // Deltas from -5 to 4.
  'pn-counter': createCounterWorkload((dice) => dice.below(10) - 5),
  'txn-list-append': { createGenerator: createTransactionGenerator('append') },
  'txn-rw-register': { createGenerator: createTransactionGenerator('w') },
  'unique-ids': { createGenerator: () => () => ({ type: 'generate' }) },
};

/**
 * Generates random transactions over `keyCount` active keys. A key is retired after `maxWritesPerKey` writes.
 * Keys are exponentially distributed: the first is picked half of the time, the second a quarter, and so on.
 * Source: `wr-txns` in elle/rw_register.clj.
 */
function createTransactionGenerator(
  writeOp: 'append' | 'w',
): (plan: WorkloadParameters) => (dice: Dice) => CallBody {
  return ({ keyCount, maxTxnLength, maxWritesPerKey }) => {
    const activeKeys = Array.from({ length: keyCount }, (_, key) => ({ key, writes: 0 }));
    let newestKey = keyCount - 1;
    // A step is `[operation, key, value]`. A read's value is null, for the node to fill in.
    const drawStep = (dice: Dice) => {
      let index = 0;
      while (index < activeKeys.length - 1 && flipCoin(dice)) index += 1;
      const chosenKey = activeKeys[index] ?? { key: 0, writes: 0 };
      if (flipCoin(dice)) return ['r', chosenKey.key, null];
      chosenKey.writes += 1;
      if (chosenKey.writes >= maxWritesPerKey) {
        newestKey += 1;
        activeKeys[index] = { key: newestKey, writes: 0 };
      }
      return [writeOp, chosenKey.key, chosenKey.writes];
    };
    return (dice) => ({
      type: 'txn',
      txn: Array.from({ length: 1 + dice.below(maxTxnLength) }, () => drawStep(dice)),
    });
  };
}
