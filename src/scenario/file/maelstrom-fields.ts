import type * as v from 'valibot';
import { duration, integer, oneOf, tick } from '../fields/scalars.ts';
import { objectOf, optional, required, scalar } from '../fields/schema-builders.ts';
import { TOPOLOGIES, WORKLOAD_NAMES } from '../maelstrom/call-workload.ts';

const MIN_RATE = 0.001;
const MAX_RATE = 1_000_000;

const requestRate = scalar<number>(
  (input) => {
    // The YAML reader keeps fractions as text.
    const rate = typeof input === 'string' && /^\d*\.\d+$/.test(input) ? Number(input) : input;
    return typeof rate === 'number' && (rate === 0 || (rate >= MIN_RATE && rate <= MAX_RATE))
      ? rate
      : undefined;
  },
  {
    allowed: `0, or a number from ${MIN_RATE} to ${MAX_RATE}`,
    json: { type: 'number', minimum: 0, maximum: MAX_RATE },
  },
);

/**
 * The schema of a scenario file's `maelstrom` section, which configures the client workload for programs that
 * speak the protocol of Jepsen's Maelstrom. The defaults are Maelstrom's (`opt-spec` in maelstrom/core.clj).
 */
export const maelstromField = objectOf({
  workload: required(oneOf(WORKLOAD_NAMES), 'name of the Maelstrom workload'),
  ticks: optional(duration, 'how long clients send requests', 60_000),
  rate: optional(requestRate, 'mean number of requests per 1000 ticks, across all clients', 5),
  start: optional(tick, 'time of the first request', 1000),
  clients: optional(integer(1, 10_000), 'number of clients; by default one for each node'),
  topology: optional(oneOf(TOPOLOGIES), 'topology that the broadcast workload suggests to nodes', 'grid'),
  partitions: optional(duration, 'mean duration of random partitions, and of the gaps between them'),
  keyCount: optional(integer(1, 1000), 'number of keys that transactions use at a time', 10),
  maxTxnLength: optional(integer(1, 1000), 'maximum number of steps in a transaction', 4),
  maxWritesPerKey: optional(integer(1, 100_000), 'writes to a key before a new key replaces it', 16),
});

export type MaelstromFields = v.InferOutput<typeof maelstromField>;
