import test from 'ava';
import type { SweepReport } from '../../../src/runner/report/sweep-result.ts';
import { PLAIN } from '../../../src/runner/report/terminal/paint.ts';
import { formatSweep } from '../../../src/runner/report/terminal/sweep.ts';
import { BatchTally, NO_DIGEST, type SeedOutcome } from '../../../src/runner/search/sweep/batch.ts';
import { TestcaseTally } from '../../../src/runner/search/sweep/summary.ts';

function createOutcome(verdict: SeedOutcome['verdict'], ...faults: readonly string[]): SeedOutcome {
  const counts = Object.fromEntries(faults.map((fault) => [fault, 2]));
  return {
    verdict,
    failures: verdict === 'passed' ? [] : ['convergence: hosts disagree'],
    vacuous: [],
    digest: NO_DIGEST,
    tested: { faults: counts, leaderChanges: null, restarts: 0, writesReadBack: 1 },
  };
}

/** Returns the output of a sweep in which each run is a batch of its own. */
function formatOutcomes(verdict: SweepReport['verdict'], outcomes: readonly SeedOutcome[]): string {
  const tally = new TestcaseTally();
  for (const [index, outcome] of outcomes.entries()) {
    const batch = new BatchTally(0, index + 1);
    batch.add(outcome);
    tally.add(batch.result());
  }
  const report: SweepReport = {
    version: '1',
    seeds: { from: 1, to: outcomes.length },
    ended: 'finished',
    left: 0,
    verdict,
    digest: NO_DIGEST,
    testcases: [{ ...tally.summary(), testcase: 'db', file: 'db.yaml', commandFor: (seed) => `run ${seed}` }],
  };
  const files = { folder: 'out', resumeCommand: '', shrunkPaths: [] };
  return formatSweep(report, { runs: 1, elapsedMs: 1 }, files, PLAIN).join('\n');
}

const PASSED = createOutcome('passed');

test('the verdict of a sweep says how many of its runs have that verdict', (t) => {
  t.regex(formatOutcomes('broken', [PASSED, createOutcome('broken'), PASSED]), /^ {2}failed: 1 of 3 runs$/m);
  t.regex(formatOutcomes('undecided', [PASSED, createOutcome('undecided')]), /^ {2}undecided: 1 of 2 runs$/m);
  t.regex(formatOutcomes('crashed', [PASSED, createOutcome('crashed')]), /^ {2}crashed: 1 of 2 runs;/m);
  t.regex(formatOutcomes('holds', [PASSED, PASSED]), /^ {2}passed: 2 runs$/m);
});

test('a sweep names the fault that tells failing from passing runs, and not a fault that all runs had', (t) => {
  const [failed, passed] = [createOutcome('broken', 'kill', 'partition'), createOutcome('passed', 'kill')];
  const lucky = createOutcome('passed', 'kill', 'partition');
  t.deepEqual(formatOutcomes('broken', [failed, passed, lucky, failed, passed]).match(/each had.*/g), [
    'each had   partition, which 1 of 3 passing runs had',
  ]);
});

test('a sweep names no fault that half of the passing runs had too', (t) => {
  const outcomes = [createOutcome('broken', 'kill'), createOutcome('passed', 'kill'), PASSED];
  t.notRegex(formatOutcomes('broken', outcomes), /it had/);
});

test('a sweep without a passing run names no fault', (t) => {
  const failed = createOutcome('broken', 'kill');
  t.notRegex(formatOutcomes('broken', [failed, failed]), /each had/);
});
