import { readFileSync } from 'node:fs';
import { TESTER_LOADER } from '../../../src/tester/load.ts';
import { declareScenarios, isOfTester, SCENARIOS } from '../../determinism/declare-scenarios.ts';
import { type Need, REDIS } from '../../needs.ts';
import { TRACER } from '../tracer.ts';

export function declareTestcases({ withPrograms }: { readonly withPrograms: boolean }): void {
  const chosen = SCENARIOS.filter(
    (file) => isOfTester(file) && listNeeds(file).includes(TRACER) === withPrograms,
  );
  declareScenarios(chosen, TESTER_LOADER, listNeeds);
}

/** What a machine must have to run a scenario of `testcases`. */
function listNeeds(file: string): readonly (Need | string)[] {
  const text = readFileSync(file, 'utf8');
  const programs: (Need | string)[] = text.match(/(?<=\bcommand: )[\w-]+/g) ?? [];
  if (/\buse: postgres\b/.test(text)) programs.push('initdb');
  if (/\buse: redis\b/.test(text)) programs.push(REDIS);
  return programs.length === 0 ? [] : [TRACER, ...programs];
}
