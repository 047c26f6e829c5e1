/** Describes a scenario in the terms of the course's framework. */
import { needsStore, type Scenario } from '../../scenario/scenario.ts';

/** Returns the lines of a `.conf` file, in the order in which the framework reads them. */
export function formatConf(scenario: Scenario): string {
  const { hosts, acts, grading = 'read' } = scenario;
  const size = `MAX_NNB: ${hosts.length}\n`;
  if (needsStore(scenario)) return `${size}CRUD_TEST: ${grading.toUpperCase()}\n`;
  const loss = acts.find((act) => act.kind === 'set-loss')?.loss;
  const failsSeveral = acts.some(
    (act) => act.kind === 'crash' && act.hosts.kind === 'numbers' && act.hosts.numbers.length > 1,
  );
  return [
    `${size}SINGLE_FAILURE: ${failsSeveral ? 0 : 1}`,
    `DROP_MSG: ${loss ? 1 : 0}`,
    `MSG_DROP_PROB: ${loss ? loss.numerator / loss.denominator : 0.1}`,
    // The second assignment's framework may insist on this line.
    'CRUD_TEST: CREATE\n',
  ].join('\n');
}
