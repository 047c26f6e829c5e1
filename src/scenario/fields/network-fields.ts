/** The schema of a scenario file's `network` section. Network faults reuse `latency` and `bandwidth`. */
import * as v from 'valibot';
import type { LatencyShape } from '../../sim/acts/latency-shape.ts';
import { adviseOnRange, boolean, integer, oneOf, share } from './scalars.ts';
import { choice, objectOf, optional, required } from './schema-builders.ts';
import { checkRange, requireOne, withCheck } from './with-check.ts';

const MAX_DELAY = 1_000_000;
const delay = integer(1, MAX_DELAY, 'ticks');
const range = withCheck(
  objectOf({ min: required(delay, 'minimum delay'), max: required(delay, 'maximum delay') }),
  checkRange,
);
const constant = v.pipe(
  integer(1, MAX_DELAY, 'ticks', adviseOnRange),
  v.transform((ticks): LatencyShape => ({ kind: 'uniform', min: ticks, max: ticks })),
);
const uniform = v.pipe(
  range,
  v.transform((values): LatencyShape => ({ kind: 'uniform', ...values })),
);
const exponential = v.pipe(
  objectOf({ mean: required(delay, 'mean of an exponential delay') }),
  v.transform((values): LatencyShape => ({ kind: 'exponential', ...values })),
);
const bimodal = v.pipe(
  objectOf({
    fast: required(range, 'delay of most packets'),
    slow: required(range, 'delay of slow packets'),
    tail: required(share, 'share of slow packets'),
  }),
  v.transform((values): LatencyShape => ({ kind: 'bimodal', ...values })),
);

/** A latency distribution. The keys of the input select which one. */
export const latency = choice(
  'ticks, { min, max }, { mean } or { fast: { min, max }, slow: { min, max }, tail: share }',
  [constant, uniform, exponential, bimodal],
  (input) => {
    if (typeof input !== 'object' || input === null) return constant;
    if ('mean' in input) return exponential;
    return 'fast' in input || 'slow' in input || 'tail' in input ? bimodal : uniform;
  },
);

const reordering = objectOf({
  share: required(share, 'share of packets that are delayed, so that later ones overtake them'),
  by: optional(delay, 'maximum additional delay', 10),
});

export const bandwidth = withCheck(
  objectOf({
    packetsPerTick: optional(integer(1, 1_000_000), 'packets that a link carries per tick'),
    bytesPerTick: optional(
      integer(1, 1_000_000),
      'bytes that a link carries per tick, in place of packetsPerTick; not for services',
    ),
    queue: optional(integer(0, 1_000_000), 'queue length of a link; excess packets are dropped', 1000),
  }),
  (values, reportError) => requireOne(['packetsPerTick', 'bytesPerTick'], values, reportError),
);

/** The baseline network conditions. Loss, duplication, corruption, reordering and bandwidth end at `heal`. */
export const networkField = objectOf({
  latency: optional(latency, 'delay of packets', 1),
  loss: optional(share, 'share of packets that are lost'),
  duplicate: optional(share, 'share of packets that arrive twice'),
  corrupt: optional(share, 'share of packets that arrive damaged and are discarded'),
  reorder: optional(reordering, 'reordering of packets'),
  bandwidth: optional(bandwidth, 'capacity of a link'),
  addresses: optional(
    oneOf(['real']),
    'for services: peers see true addresses, and loopback is private to its host',
  ),
  reads: optional(
    oneOf(['whole']),
    'for services: the seed neither merges nor splits what is written to a connection',
  ),
  batches: optional(
    oneOf(['never', 'final-reads', 'always']),
    'for services: when a server wakes only once for all packets of a millisecond; by default final-reads with rounds',
  ),
  stalls: optional(
    boolean,
    'for services: whether some messages are read up to 63 ms late; by default with swarm, and with after unless the seed is 1',
  ),
});

export type NetworkPlan = v.InferOutput<typeof networkField>;
