import test from 'ava';
import { InvariantError } from '../../../../src/base/lib/assert.ts';
import { tick } from '../../../../src/base/model/time.ts';
import type { LatencyShape } from '../../../../src/sim/acts/latency-shape.ts';
import { EXPONENTIAL_EDGES, EXPONENTIAL_UNIT } from '../../../../src/sim/world/network/exponential-table.ts';
import { createLatencySource } from '../../../../src/sim/world/network/latency-shape.ts';
import { createPacket } from '../../../../src/sim/world/network/network.ts';
import { RandomStreams } from '../../../../src/sim/world/random-streams.ts';
import { ratio } from '../../../base/lib/make-ratio.ts';

const MANY = 40_000;

function samples(shape: LatencyShape): readonly number[] {
  const source = createLatencySource(shape, new RandomStreams(17), 'network/latency');
  return Array.from({ length: MANY }, (_, n) => source(createPacket(1, 2, tick(n), 0)));
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
const smallest = (values: readonly number[]) => values.reduce((least, value) => Math.min(least, value));
const largest = (values: readonly number[]) => values.reduce((most, value) => Math.max(most, value));

test('uniform latency is uniform over its range', (t) => {
  const values = samples({ kind: 'uniform', min: 3, max: 12 });
  t.is(smallest(values), 3);
  t.is(largest(values), 12);
  for (let ticks = 3; ticks <= 12; ticks += 1) {
    const share = values.filter((value) => value === ticks).length;
    t.true(share > 3_800 && share < 4_200, `${share} of ${MANY} took ${ticks}`);
  }
});

for (const mean of [2, 5, 100, 10_000]) {
  test(`exponential latency with mean ${mean} has that mean and stays within 1 … 7.5 times the mean`, (t) => {
    const values = samples({ kind: 'exponential', mean });
    const total = sum(values);
    t.true(100 * total > 98 * mean * MANY && 100 * total < 102 * mean * MANY, `${total} / ${MANY}`);
    t.true(smallest(values) >= 1);
    t.true(2 * largest(values) <= 15 * mean);
  });
}

test('exponential latency exceeds its mean with probability e⁻¹, and three times its mean with e⁻³', (t) => {
  const values = samples({ kind: 'exponential', mean: 1_001 });
  const beyond = (ticks: number) => values.filter((value) => value > ticks).length;
  t.true(Math.abs(beyond(1_001) - 14_715) < 400, `${beyond(1_001)}`);
  t.true(Math.abs(beyond(3_001) - 1_991) < 200, `${beyond(3_001)}`);
});

test('exponential latency with mean 1 is always one tick', (t) => {
  t.true(samples({ kind: 'exponential', mean: 1 }).every((value) => value === 1));
});

test('bimodal latency is slow for its tail and fast for the rest', (t) => {
  const values = samples({
    kind: 'bimodal',
    fast: { min: 1, max: 3 },
    slow: { min: 50, max: 60 },
    tail: ratio(1, 20),
  });
  const slow = values.filter((value) => value >= 50).length;
  t.true(slow > 1_800 && slow < 2_200, `${slow} of ${MANY} were slow`);
  t.true(values.every((value) => (value >= 1 && value <= 3) || (value >= 50 && value <= 60)));
});

test('the table of edges matches the logarithm, ascends, and has a mean of exactly 1', (t) => {
  t.is(EXPONENTIAL_EDGES.length, 257);
  EXPONENTIAL_EDGES.slice(0, 256).forEach((edge, i) => {
    t.true(Math.abs(edge + Math.log(1 - i / 256) * EXPONENTIAL_UNIT) <= 0.5 + 1e-6, `edge ${i}`);
  });
  EXPONENTIAL_EDGES.slice(1).forEach((edge, i) => {
    t.true(edge > (EXPONENTIAL_EDGES[i] ?? 0), `edge ${i + 1} rises`);
  });
  const twiceTheSum = 2 * sum(EXPONENTIAL_EDGES) - (EXPONENTIAL_EDGES[256] ?? 0);
  t.is(twiceTheSum, 2 * 256 * EXPONENTIAL_UNIT);
});

const IMPOSSIBLE: readonly LatencyShape[] = [
  { kind: 'uniform', min: 0, max: 4 },
  { kind: 'uniform', min: 5, max: 4 },
  { kind: 'uniform', min: 1, max: 1.5 },
  { kind: 'exponential', mean: 0 },
  { kind: 'bimodal', fast: { min: 1, max: 2 }, slow: { min: 9, max: 3 }, tail: ratio(1, 2) },
];

for (const shape of IMPOSSIBLE) {
  test(`the latency ${JSON.stringify(shape)} is refused`, (t) => {
    t.throws(() => createLatencySource(shape, new RandomStreams(1), 'x'), { instanceOf: InvariantError });
  });
}
