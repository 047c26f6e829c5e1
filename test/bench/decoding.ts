import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { runInMacrotask } from '../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../src/runner/run/judge-run.ts';
import { loadTestcase } from '../../src/tester/load.ts';
import { WatchedConnection } from '../../src/tester/services/hosting/monitor/watched-connection.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { type Figure, millisOf } from './measure.ts';
import { installMarket, MARKET, SHOP } from './snapshots.ts';

const SERVICES = join(repositoryRoot, 'testcases/services');
const WARM_UP_RUNS = 5;
const RUNS = 20;

/** The share of decoding in the runs of a sweep, for each service testcase that passes. `TESTCASE=FILE` measures another. */
export async function benchDecoding(): Promise<readonly Figure[]> {
  const passing = readdirSync(SERVICES)
    .map((name) => join(SERVICES, name))
    .filter((path) => path.endsWith('.yaml') && readFileSync(path, 'utf8').includes('always: holds'));
  const { TESTCASE } = process.env;
  if (TESTCASE === undefined) installMarket();
  const figures: Figure[] = [];
  for (const path of TESTCASE === undefined ? [...passing, SHOP, MARKET] : [TESTCASE]) {
    const value = 100 * (await runInMacrotask(() => measureShare(path)));
    figures.push({ what: `decoding in ${basename(path, '.yaml')}`, value, unit: '%', bar: 5 });
  }
  return figures;
}

/** Counts all that a watched connection does, and the timing itself, so the share is an upper bound. */
function measureShare(path: string): number {
  const testcase = loadTestcase(path);
  const sweep = (firstSeed: number, runCount: number): void => {
    for (let index = 0; index < runCount; index += 1) runAndJudge(testcase.build(firstSeed + index));
  };
  sweep(1000, WARM_UP_RUNS);
  const { prototype } = WatchedConnection;
  const { add, decode } = prototype;
  let decodingMs = 0;
  const timed = <A extends unknown[], R>(method: (...args: A) => R) =>
    function (this: WatchedConnection, ...args: A): R {
      const before = performance.now();
      const result = method.apply(this, args);
      decodingMs += performance.now() - before;
      return result;
    };
  Object.assign(prototype, { add: timed(add), decode: timed(decode) });
  const totalMs = millisOf(() => sweep(1, RUNS));
  Object.assign(prototype, { add, decode });
  return decodingMs / totalMs;
}
