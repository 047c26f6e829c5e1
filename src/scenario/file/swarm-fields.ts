/**
 * The schema of a scenario file's `swarm` section. In swarm testing, each seed draws its own cluster,
 * network, workload and faults; this section gives the ranges to draw from.
 */

import * as v from 'valibot';
import { DEFAULT_SWARM_KINDS, SWARM_KINDS } from '../faults/swarm-kinds.ts';
import {
  actionName,
  adviseOnRange,
  boolean,
  describeInteger,
  integer,
  oneOf,
  share,
} from '../fields/scalars.ts';
import { choice, listOf, objectOf, optional, required, valueOrObject } from '../fields/schema-builders.ts';
import { checkRange, withCheck } from '../fields/with-check.ts';
import { MAX_HOST_COUNT } from './cluster-fields.ts';

/** A `{ min, max }` range within the given limits. A single number is shorthand for a range of one value. */
function range(min: number, max: number, unit?: 'ticks') {
  const bound = integer(min, max, unit);
  const singleValue = v.pipe(
    integer(min, max, unit, adviseOnRange),
    v.transform((value) => ({ min: value, max: value })),
  );
  const minToMax = withCheck(
    objectOf({ min: required(bound, 'minimum'), max: required(bound, 'maximum') }),
    checkRange,
  );
  const allowed = `${describeInteger(min, max, unit)}, or { min, max }`;
  return valueOrObject(allowed, singleValue, minToMax);
}

export const DEFAULT_NODE_RANGE = { min: 3, max: 9 };
const faultKinds = listOf(oneOf(SWARM_KINDS), `a list of ${SWARM_KINDS.join(', ')}`);
const tickRange = range(1, 1_000_000, 'ticks');

const noFailover = oneOf(['none'], 'a number of ticks, or none');
const failoverTicks = integer(10, 600_000, 'ticks');
const failover = choice('a number of ticks, or none', [failoverTicks, noFailover], (input) =>
  input === 'none' ? noFailover : failoverTicks,
);

const ranges = objectOf({
  rounds: optional(
    integer(1, 100),
    'number of rounds of fault and recovery, after which all data is read back',
  ),
  failover: optional(
    failover,
    'with rounds: time until other hosts take over from one that has failed; measured by default',
  ),
  busy: optional(
    boolean,
    'with rounds on services: add bursts, stalled threads and withheld values; true by default',
  ),
  nodes: optional(range(1, MAX_HOST_COUNT), 'number of hosts', DEFAULT_NODE_RANGE),
  replicas: optional(range(1, 100), 'replication factor; at most the number of hosts', 3),
  tokens: optional(range(1, 4096), 'virtual nodes (tokens) of each node on the ring', { min: 1, max: 64 }),
  gossip: optional(tickRange, 'ticks between two rounds of gossip', { min: 10, max: 50 }),
  fanout: optional(range(1, 100), 'nodes that a node gossips to in one round', { min: 2, max: 4 }),
  latency: optional(tickRange, 'maximum delay of a packet', { min: 1, max: 20 }),
  loss: optional(share, 'maximum share of packets that are lost', '2%'),
  duplicate: optional(share, 'maximum share of packets that arrive twice', '1%'),
  clients: optional(range(1, 1000), 'number of clients', { min: 1, max: 5 }),
  keys: optional(range(1, 100_000), 'number of keys', { min: 1, max: 16 }),
  operations: optional(range(1, 10_000_000), 'total number of operations', { min: 100, max: 400 }),
  faults: optional(
    faultKinds,
    'allowed kinds of faults; each run enables a random subset. Services also get kill, term and connection by default',
    [...DEFAULT_SWARM_KINDS],
  ),
  actions: optional(
    listOf(actionName, 'a list of names'),
    'with rounds: allowed actions of the services; all by default',
  ),
  most: optional(
    integer(1, 50),
    'maximum number of faults of each kind; for services, of all kinds together',
    3,
  ),
  majority: optional(
    boolean,
    'limit faults so that every key keeps a quorum of healthy replicas; with rounds, only if stated',
    true,
  ),
});

const trueOrFalse = v.pipe(
  boolean,
  // Parsing an empty object fills in all defaults.
  v.transform((isEnabled) => (isEnabled ? v.parse(ranges, {}) : undefined)),
);

/** `true` enables a swarm with the default ranges, and `false` parses to undefined. */
export const swarmField = valueOrObject('true, false or ranges to draw from', trueOrFalse, ranges);

export type SwarmRanges = v.InferOutput<typeof ranges>;
