import {
  CHECKER_MEANINGS,
  CHECKER_NAMES,
  PROTOCOL_CHECKERS,
  REQUIRED_STORE_CHECKERS,
} from '../../../src/scenario/expectation.ts';
import { PARTITION_SHAPES } from '../../../src/scenario/faults/compound/partition-shapes.ts';
import { listAllowedValues } from '../../../src/scenario/file/expectation-fields.ts';
import { PROFILES } from '../../../src/scenario/file/guide.ts';
import { code, plain, table } from './table.ts';

const SERVICE_CHECKERS = [
  'no-panic',
  'clients',
  'races',
  'no-hang',
  'exercised',
  'fully-simulated',
  'workload',
];

/** What each checker demands, and what a scenario may claim of it. */
export function checkerTable(isOfServices: boolean): string {
  return table(
    ['checker', 'what it checks', 'other values in `expect`', 'notes'],
    CHECKER_NAMES.filter((checker) => SERVICE_CHECKERS.includes(checker) === isOfServices).map((checker) => [
      code(checker),
      plain(CHECKER_MEANINGS[checker]),
      listAllowedValues(checker)
        .filter((value) => value !== 'holds' && value !== 'broken')
        .map(code)
        .join(', '),
      [
        REQUIRED_STORE_CHECKERS.includes(checker) ? 'on by default' : '',
        checker === 'register' ? '`promised` by default' : '',
        PROTOCOL_CHECKERS.includes(checker) && !isOfServices ? 'also for custom protocols' : '',
      ]
        .filter((when) => when !== '')
        .join('; '),
    ]),
  );
}

export function profileTable(): string {
  return meanings('profile', PROFILES);
}

export function partitionTable(): string {
  return meanings('shape', PARTITION_SHAPES);
}

function meanings(what: string, words: Readonly<Record<string, string>>): string {
  return table(
    [what, 'meaning'],
    Object.entries(words).map(([name, meaning]) => [code(name), plain(meaning)]),
  );
}
