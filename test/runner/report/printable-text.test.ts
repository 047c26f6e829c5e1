import test from 'ava';
import { checkHistory } from '../../../src/api/check.ts';
import { PLAIN } from '../../../src/runner/report/terminal/paint.ts';
import { formatScenarioHeader } from '../../../src/runner/report/terminal/scenario.ts';

const RED = '\u001b[31m';

test('control characters of a scenario do not reach the terminal', (t) => {
  const texts = { title: `a ${RED}title`, why: `a ${RED}reason`, source: `a ${RED}source` };
  const lines = formatScenarioHeader({ testcase: 'x', ...texts, seed: 1, remarks: [] }, PLAIN);
  t.deepEqual(lines, ['x  a �[31mtitle, seed 1', '  why     a �[31mreason', '  source  a �[31msource']);
});

test('control characters of a history do not reach the terminal', (t) => {
  const history = [
    { type: 'invoke', process: 0, f: 'read', key: RED },
    { type: 'ok', process: 0, f: 'read', key: RED, value: 1 },
    { type: 'invoke', process: 0, f: 'read', key: RED },
    { type: 'ok', process: 0, f: 'read', key: RED, value: 2 },
  ];
  const text = checkHistory(history, { initial: 1 }).explain();
  t.true(text.includes('read �[31m → 2'), text);
  t.false(text.includes('\u001b'));
});
