import { parseInteger } from '../../../base/os/parse-number.ts';
import { quote } from '../../../base/os/quote.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import { parseConsistencyModels } from '../../../cli/parse-levels.ts';
import type { TopologyName, WorkloadName } from '../../../scenario/maelstrom/call-workload.ts';
import { listNodeNames } from '../../../scenario/maelstrom/node-names.ts';

/** The flags of `maelstrom test`, which mirror those of Jepsen's Maelstrom. Numbers are still unparsed. */
export interface MaelstromOptions {
  readonly workload: WorkloadName;
  /** The program's path as the user typed it. */
  readonly bin: string;
  /** The same path, relative to the scenario file. */
  readonly program: string;
  readonly args: readonly string[];
  /** If undefined, `nodes` is set. */
  readonly nodeCount: string | undefined;
  readonly nodes: string | undefined;
  readonly timeLimit: string;
  readonly rate: string;
  readonly concurrency: string;
  readonly latency: string;
  readonly latencyDist: 'constant' | 'uniform' | 'exponential';
  readonly nemesis: 'partition' | undefined;
  readonly nemesisInterval: string;
  readonly topology: TopologyName;
  readonly availability: string | undefined;
  readonly consistencyModels: string;
  readonly keyCount: string;
  readonly maxTxnLength: string;
  readonly maxWritesPerKey: string;
}

const TICKS_PER_SECOND = 1000;
const MAX_SECONDS = 10_000;
/** Limit on the number of nodes, of keys, and of steps in a transaction. */
const MAX_COUNT = 1000;
const MAX_RATE = 1_000_000;
const MAX_WRITES_PER_KEY = 100_000;
const MAX_LATENCY_MS = 100_000;

/** Converts Maelstrom's flags to the fields of an equivalent scenario file, or throws a `UserError`. */
export function createScenarioFile(options: MaelstromOptions): object {
  const { workload, bin, args, program, topology, nemesis, availability } = options;
  const { nodes, firstNode } = parseNodes(options);
  const rate = parseDecimal(options.rate, '--rate', 0, MAX_RATE);
  const clients = parseConcurrency(options.concurrency, nodes);
  const isolation = parseConsistencyModels(options.consistencyModels);
  const nemesisIntervalTicks = parseSecondsToTicks(options.nemesisInterval, '--nemesis-interval');
  const isTransactional = workload.startsWith('txn-');
  return {
    title: `${workload} by ${[bin, ...args].join(' ')}`,
    protocol: {
      command: [program, ...args].map(quote).join(' '),
      speaks: 'maelstrom',
      ...(firstNode === 0 ? {} : { firstNode }),
    },
    // All nodes start at tick 0.
    cluster: { nodes, starts: 0 },
    network: { latency: parseLatency(options) },
    maelstrom: {
      workload,
      ticks: parseSecondsToTicks(options.timeLimit, '--time-limit'),
      rate,
      clients,
      ...(workload === 'broadcast' ? { topology } : {}),
      ...(nemesis === undefined ? {} : { partitions: nemesisIntervalTicks }),
      ...(isTransactional
        ? {
            keyCount: parseInteger(options.keyCount, '--key-count', 1, MAX_COUNT),
            maxTxnLength: parseInteger(options.maxTxnLength, '--max-txn-length', 1, MAX_COUNT),
          }
        : {}),
      ...(isTransactional || workload === 'kafka'
        ? {
            maxWritesPerKey: parseInteger(
              options.maxWritesPerKey,
              '--max-writes-per-key',
              1,
              MAX_WRITES_PER_KEY,
            ),
          }
        : {}),
    },
    expect: {
      [workload]: isTransactional ? isolation : 'holds',
      ...(availability === undefined ? {} : { availability: parseAvailability(availability) }),
    },
  };
}

function parseSecondsToTicks(text: string, flag: string): number {
  return Math.ceil(TICKS_PER_SECOND * parseDecimal(text, flag, 1 / TICKS_PER_SECOND, MAX_SECONDS));
}

/** Converts the latency flags to a scenario's `latency` field. A message takes at least one tick. */
function parseLatency({ latency, latencyDist }: MaelstromOptions): unknown {
  const mean = Math.max(1, parseInteger(latency, '--latency', 0, MAX_LATENCY_MS));
  if (latencyDist === 'exponential') return { mean };
  return latencyDist === 'uniform' ? { min: 1, max: 2 * mean } : mean;
}

function parseNodes({ nodeCount, nodes = '' }: MaelstromOptions): {
  readonly nodes: number;
  readonly firstNode: number;
} {
  if (nodeCount !== undefined)
    return { nodes: parseInteger(nodeCount, '--node-count', 1, MAX_COUNT), firstNode: 0 };
  const names = nodes.split(',').map((name) => name.trim());
  const firstNode = names.includes('n0') ? 0 : 1;
  if (
    names.length <= MAX_COUNT &&
    listNodeNames(names.length, firstNode).every((name) => names.includes(name))
  )
    return { nodes: names.length, firstNode };
  throw badUsage(`--nodes is '${nodes}'; allowed: names from n0 or n1 on without a gap, such as n1,n2,n3`);
}

/** Converts `total` or a fraction from 0 to 1 to the scenario's `availability` syntax. */
function parseAvailability(text: string): string {
  if (text === 'total') return '100%';
  const share = parseDecimal(text, '--availability', 0, 1);
  return `${Math.round(share * 1_000_000)}/1000000`;
}

/** Parses a decimal number from `min` to `max`, or throws a `UserError` that names the flag. */
function parseDecimal(text: string, flag: string, min: number, max: number): number {
  const value = /^(\d{1,9}\.?|\d{0,9}\.\d{1,9})(e-?\d)?$/i.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw badUsage(`${flag} is '${text}'; allowed: a number from ${min} to ${max}`);
}

/** Parses the number of clients: `8`, or `2n` for twice the number of nodes. */
function parseConcurrency(text: string, nodes: number): number {
  const [, digits, unit] = /^([1-9]\d{0,3})(n?)$/.exec(text) ?? [];
  if (digits !== undefined) return Number(digits) * (unit === 'n' ? nodes : 1);
  throw badUsage(`--concurrency is '${text}'; allowed: an integer from 1, or one for each node: 2n`);
}
