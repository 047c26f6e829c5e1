/** The faults and expectations of the mixed and aimed runs. */

import test from 'ava';
import { listSituations } from '../../../../src/tester/grade/search/situations.ts';
import { chooseExpectations, chooseSurvived } from '../../../../src/tester/grade/search/survived.ts';
import { parse } from './mock-grading.ts';

for (const [swarm, failed, expected] of [
  ['faults: [crash, kill]', 'skew', 'kill crash'],
  ['faults: [crash, kill]', 'no-fault', ''],
  ['faults: [crash, kill, disk]', 'crash-all', 'kill disk'],
  ['faults: [crash, kill, disk]', 'disk', 'kill crash'],
  ['faults: [kill, disk]', 'crash-all', 'kill disk'],
  ['faults: [kill], majority: true', 'kill-all', 'kill'],
  ['faults: [kill]', 'busy-kill', 'kill quiet'],
  ['faults: [pause]', 'busy-kill', 'pause'],
  ['faults: [pause]', 'busy', 'pause quiet'],
  ['faults: [lost]', 'lost-alone', 'lost'],
  ['faults: [full]', 'full-all', 'full'],
  ['faults: [full, kill]', 'full-all', 'kill'],
])
  test(`with ${swarm}, a failure of ${failed} leaves [${expected}]`, (t) => {
    const scenario = parse({ swarm }).build(1, {});
    const rows = listSituations(scenario).map((situation) => ({
      situation,
      isSurvived: situation.name !== failed,
    }));
    const { kinds = [], isQuiet } = chooseSurvived(rows, scenario.roundLimits, 'promised') ?? {};
    t.is(kinds.join(' ') + (isQuiet ? ' quiet' : ''), expected);
  });

test('aimed runs keep the promises, expect no failure, and check the strongest model that all rows have met', (t) => {
  const expectations = [
    { checker: 'always', wanted: 'holds' },
    { checker: 'recovery', wanted: 'broken' },
  ];
  const list = (...models) =>
    chooseExpectations(
      models.map((model) => ({ models: [model] })),
      { hosts: [], expectations },
      'all',
    ).map(({ wanted }) => wanted);
  t.deepEqual(
    [list('linearizable'), list('linearizable', 'regular')],
    [
      ['holds', 'linearizable'],
      ['holds', 'unchecked'],
    ],
  );
});
