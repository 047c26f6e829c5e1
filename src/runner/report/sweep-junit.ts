import { formatCount } from '../../base/lib/words.ts';
import type { FailureGroup } from '../search/sweep/summary.ts';
import { formatJUnitSuites, type JUnitTest } from './junit.ts';
import type { SweepReport, SweptTestcaseReport } from './sweep-result.ts';

/**
 * The name of the test that stands for all passing seeds. It omits the seed count because CI servers track
 * tests by name.
 */
const PASSED_TEST_NAME = 'seeds that hold';

/**
 * Formats a sweep (many runs of testcases under different seeds) as JUnit XML for CI servers. Each testcase
 * becomes a suite with one test for all passing seeds and one test per distinct failure, since a test per
 * seed would be unreadable.
 */
export function formatJUnit({ version, testcases }: SweepReport, durationMs: number): string {
  const time = (durationMs / 1_000).toFixed(3);
  const suites = testcases.map((report) => {
    const { testcase: name, digest, runs, held } = report;
    return { name, properties: { version, time, digest, runs, held }, tests: listTests(report) };
  });
  return formatJUnitSuites('sweep', suites);
}

/** The JUnit element for each kind of failure. */
const ELEMENT_BY_FAILURE_KIND = { broken: 'failure', crashed: 'error', undecided: 'skipped' } as const;

/** Claims that no seed exercised (`unjudged`) become skipped tests. */
function listTests({ groups, held, runs, unjudged, commandFor }: SweptTestcaseReport): readonly JUnitTest[] {
  const skip = (name: string, message: string): JUnitTest => ({
    name,
    outcome: { element: 'skipped', message },
  });
  const toTest = ({ kind, failure, count, seeds, isAccepted }: FailureGroup): JUnitTest => ({
    name: failure,
    outcome: {
      element: isAccepted ? 'skipped' : ELEMENT_BY_FAILURE_KIND[kind],
      message: `${count} of ${formatCount(runs, 'seed')}, first ${seeds.join(', ')}`,
      type: kind,
      text: seeds.map(commandFor).join('\n'),
    },
  });
  return [
    ...(runs === 0 ? [skip(PASSED_TEST_NAME, 'not run')] : []),
    ...(held > 0 ? [{ name: PASSED_TEST_NAME }] : []),
    ...groups.map(toTest),
    ...unjudged.map((claim) => skip(claim, `nothing to check in any of ${formatCount(runs, 'seed')}`)),
  ];
}
