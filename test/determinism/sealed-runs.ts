import { must } from '../../src/base/lib/assert.ts';
import type { PointsTable } from '../../src/check/points-table.ts';
import type { Testcase } from '../../src/runner/open/testcase.ts';
import { simulate } from '../../src/runner/run/simulate.ts';
import { findTestcaseKind } from '../../src/store/classic/points/subject.ts';
import { LogGrader } from '../../src/store/classic/run-grader.ts';
import { IS_SOAK } from '../soak.ts';
import { inSealedWorld } from './sealed-world.ts';

type Named = Pick<Testcase, 'name' | 'build'>;

export interface SealedRun {
  readonly seed: number;
  readonly digest: string;
  readonly points: PointsTable;
}

export const SEALED_SEED_COUNT = IS_SOAK ? 20 : 4;
const played = new Map<string, readonly SealedRun[]>();

/** A classic testcase under the first seeds, without ambient clock and randomness. It runs once for all tests. */
export function sealedRuns(testcase: Named): readonly SealedRun[] {
  const known = played.get(testcase.name);
  if (known !== undefined) return known;
  const runs = inSealedWorld(() =>
    Array.from({ length: SEALED_SEED_COUNT }, (_, nth) => runOf(testcase, nth + 1)),
  );
  played.set(testcase.name, runs);
  return runs;
}

function runOf({ name, build }: Named, seed: number): SealedRun {
  const judge = new LogGrader(must(findTestcaseKind(name), `subject of ${name}`));
  const { digest } = simulate(build(seed), { dbgLog: (chunk) => judge.feed(chunk) });
  return { seed, digest: digest.toString(), points: judge.end() };
}
