import test from 'ava';
import { InstantCluster } from '../locks/instant-cluster.ts';

const HOUR = 3_600_000;

for (const [direction, before, after] of [
  ['back', 2 * HOUR, HOUR],
  ['forward', HOUR, 2 * HOUR],
] as const)
  test(`setting a clock ${direction} changes neither a wait nor a lease`, (t) => {
    const cluster = new InstantCluster(1);
    const acquire = (id: string, wait: number) =>
      cluster.call(0, 'acquire', { name: 'door', holder: id, value: 'null', ttl: 3_000, wait, id });
    cluster.clockOffsets[0] = before;
    const { result } = acquire('holder', 0);
    t.true(result?.kind === 'granted' && result.token > before, 'a token is a date');
    const waiters = [acquire('hasty', 1_000), acquire('patient', 9_000)];
    cluster.clockOffsets[0] = after;
    const listResultsAfter = (ticks: number) => {
      cluster.advance(ticks);
      return waiters.map((waiter) => waiter.result?.kind);
    };
    t.deepEqual(listResultsAfter(900), [undefined, undefined]);
    t.deepEqual(listResultsAfter(2_000), ['held', undefined]);
    t.deepEqual(listResultsAfter(600), ['held', 'granted']);
  });
