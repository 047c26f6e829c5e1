import test from 'ava';
import { run } from '../../../src/entries/library.ts';
import { formatScore } from '../../../src/runner/report/terminal/scenario.ts';

const WITHOUT_CLIENTS = { title: 'no clients', cluster: { nodes: 3 }, end: 200 } as const;

test('a default checker with nothing to check keeps its verdict, and is marked as vacuous', async (t) => {
  const { verdict, checks } = await run({ ...WITHOUT_CLIENTS, expect: { 'ring-agreement': 'holds' } });
  t.is(verdict, 'passed');
  t.deepEqual(
    checks.map(({ name, verdict, vacuous = false }) => [name, verdict, vacuous]),
    [
      ['ring-agreement', 'passed', false],
      ...['one-outcome', 'unique-versions', 'no-fabricated-value', 'quorum-arithmetic'].map((name) => [
        name,
        'passed',
        true,
      ]),
    ],
  );
});

for (const checker of [
  'one-outcome',
  'unique-versions',
  'no-fabricated-value',
  'quorum-arithmetic',
  'availability',
])
  test(`${checker} is undecided if it is asked for and has nothing to check`, async (t) => {
    const { verdict, checks } = await run({ ...WITHOUT_CLIENTS, expect: { [checker]: 'holds' } });
    t.is(verdict, 'undecided');
    t.like(checks[0], { name: checker, verdict: 'undecided', vacuous: true });
  });

test('the score does not count a default checker with nothing to check', (t) => {
  const idle = {
    checker: 'one-outcome',
    wanted: 'holds',
    verdict: 'holds',
    met: true,
    seen: '',
    vacuous: true,
  } as const;
  const undecided = { ...idle, checker: 'always', verdict: 'undecided', met: false } as const;
  t.is(formatScore({ rows: [undecided, idle], points: undefined }), '0/1 expectations met');
  t.is(formatScore({ rows: [idle], points: undefined }), 'nothing was checked');
});
