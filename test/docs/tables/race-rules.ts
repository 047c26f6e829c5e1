import { RULES } from '../../../src/tester/race/check/rules.ts';
import { code, plain, table } from './table.ts';

export function raceRuleTable(): string {
  return table(
    ['rule', 'result', 'applies when'],
    RULES.map(({ name, verdict, reason }) => [code(name), verdict, plain(reason)]),
  );
}
