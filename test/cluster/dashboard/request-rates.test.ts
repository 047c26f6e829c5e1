import test from 'ava';
import { appendSample } from '../../../src/cluster/dashboard/load-history.ts';
import { computeRates } from '../../../src/cluster/dashboard/request-rates.ts';
import { RequestCounts, type RequestTotals } from '../../../src/cluster/server/request-counts.ts';

/** What a node tells after so many reads of 0.7 ms and writes of 30 ms. */
function told(reads: number, writes: number): RequestTotals {
  const counts = new RequestCounts();
  for (let nth = 0; nth < reads; nth += 1) counts.add('GET', 200, 0.0007);
  for (let nth = 0; nth < writes; nth += 1) counts.add('PUT', 200, 0.03);
  return counts.totals();
}

test('rates and latencies cover the requests between two samples', (t) => {
  const after = told(110, 20);
  t.like(after, { reads: 110, writes: 20 });
  t.deepEqual(computeRates(told(10, 20), after, 2), { reads: 50, writes: 0, medianMs: 1, p99Ms: 1 });
  t.deepEqual(computeRates(told(100, 0), after, 0.5), { reads: 20, writes: 40, medianMs: 50, p99Ms: 50 });
});

test('a restarted node has no rates, and an idle one no latency', (t) => {
  t.is(computeRates(told(10, 0), told(3, 0), 1), undefined);
  t.deepEqual(computeRates(told(3, 1), told(3, 1), 1), { reads: 0, writes: 0, medianMs: null, p99Ms: null });
});

test('latencies above the largest bound are shown as that bound', (t) => {
  const counts = new RequestCounts();
  const before = counts.totals();
  counts.add('GET', 200, 60);
  t.like(computeRates(before, counts.totals(), 1), { reads: 1, medianMs: 1_000 });
});

test('a chart has the sum of the rates and the latency of the slowest node, for a limited time', (t) => {
  const rates = (reads: number, median: number | null) => ({
    reads,
    writes: 1,
    medianMs: median,
    p99Ms: median,
  });
  const both = [rates(2, null), rates(3, 5)];
  t.deepEqual(appendSample([], 1, both), [{ time: 1, reads: 5, writes: 2, medianMs: 5, p99Ms: 5 }]);
  t.deepEqual(appendSample([], 1, []), [{ time: 1, reads: null, writes: null, medianMs: null, p99Ms: null }]);
  let samples = appendSample([], 0, both);
  for (let at = 1; at < 1_000; at += 1) samples = appendSample(samples, at, both);
  t.is(samples.length, 240);
});
