/**
 * The schema of a scenario file's `swarm` section. In swarm testing, each seed draws its own cluster,
 * network, workload and faults; this section gives the ranges to draw from.
 */
import * as v from 'valibot';
import { DEFAULT_SWARM_KINDS, SWARM_KINDS } from '../swarm/kinds.ts';
import { MAX_GROUP_SIZE } from './cluster-fields.ts';
import { boolean, integer, oneOf, share } from './scalars.ts';
import { described, listOf, objectOf, optional, valueOrObject } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

/** A `{ min, max }` range within the given limits. A single number is shorthand for a range of one value. */
function range(min: number, max: number, unit = '') {
  const bound = integer(min, max, unit);
  const singleValue = v.pipe(
    bound,
    v.transform((value) => ({ min: value, max: value })),
  );
  const minToMax = withCheck(
    objectOf({ min: described(bound, 'the least'), max: described(bound, 'the most') }),
    (values, reportError) => {
      if (values.max < values.min)
        reportError(
          ['max'],
          `the most, ${values.max}, is below the least, ${values.min}`,
          `at least ${values.min}`,
        );
    },
  );
  return valueOrObject(`a whole number${unit} from ${min} to ${max}, or { min, max }`, singleValue, minToMax);
}

const faultKinds = listOf(oneOf(SWARM_KINDS), `a list of ${SWARM_KINDS.join(', ')}`);
const ticks = range(1, 1_000_000, ' of ticks');

const ranges = objectOf({
  nodes: optional(range(1, MAX_GROUP_SIZE), 'number of hosts', { min: 3, max: 9 }),
  replicas: optional(range(1, 100), 'replication factor; at most the number of hosts', 3),
  tokens: optional(range(1, 4096), 'virtual nodes (tokens) of each node on the ring', {
    min: 1,
    max: 64,
  }),
  gossip: optional(ticks, 'ticks between two rounds of gossip', { min: 10, max: 50 }),
  fanout: optional(range(1, 100), 'nodes that a node gossips to in one round', {
    min: 2,
    max: 4,
  }),
  latency: optional(ticks, 'longest delay of a packet', { min: 1, max: 20 }),
  loss: optional(share, 'largest share of packets that are lost', '2%'),
  duplicate: optional(share, 'largest share of packets that arrive twice', '1%'),
  clients: optional(range(1, 1000), 'number of clients', { min: 1, max: 5 }),
  keys: optional(range(1, 100_000), 'number of keys', { min: 1, max: 16 }),
  operations: optional(range(1, 10_000_000), 'number of operations of all clients together', {
    min: 100,
    max: 400,
  }),
  faults: optional(faultKinds, 'kinds of faults; the seed turns each on or off', [...DEFAULT_SWARM_KINDS]),
  most: optional(integer(1, 50), 'most faults of one kind', 3),
  majority: optional(boolean, 'every key always keeps a quorum of replicas that no fault touches', true),
});

const trueOrFalse = v.pipe(
  boolean,
  v.transform((isEnabled) => (isEnabled ? v.parse(ranges, {}) : undefined)),
);

/** `true` enables a swarm with the default ranges, and `false` parses to undefined. */
export const swarmField = valueOrObject('true, false or ranges to draw from', trueOrFalse, ranges);

export type SwarmRanges = v.InferOutput<typeof ranges>;
