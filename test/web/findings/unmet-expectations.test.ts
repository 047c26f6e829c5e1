import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { Session } from '../../../src/runner/report/session/session.ts';
import { describeUnmetExpectations } from '../../../src/web/findings/unmet-expectations.ts';
import { testcases } from '../../cli/application.ts';

const open = (text: string) =>
  new Session(() => undefined).open({ file: 'multifailure.conf', text, seed: 1, changes: [] }).film.outcome;

test('a run in which no operation failed is not praised if it missed its points', (t) => {
  const text = readFileSync(join(testcases, 'multifailure.conf'), 'utf8');
  t.is(describeUnmetExpectations(open(text)), undefined);
  const unnoticed = describeUnmetExpectations({
    verdict: 'broken',
    rows: [],
    points: {
      rows: [{ claim: 'completeness', points: 10, earned: 4, gradable: true, seen: '' }],
      total: 10,
      earned: 4,
      gradable: 10,
    },
  });
  t.is(
    unnoticed,
    'No operation failed, but the run did not meet its expectations: completeness (4 of 10 points)',
  );
});
