import { joinWithOr } from '../../base/lib/words.ts';
import { CHECKER_MEANINGS, REQUIRED_STORE_CHECKERS } from '../expectation.ts';
import { PARTITION_SHAPES } from '../faults/compound/partition-shapes.ts';
import type { LEVELS } from '../fields/scalars.ts';
import { listAllowedValues, VERDICTS } from './expectation-fields.ts';

/** Returns the closing lines of `help scenario`: profiles, levels, partition shapes, checkers and an example file. */
export function formatGuide(): readonly string[] {
  return [
    'Profiles (named sets of default settings):',
    ...formatRows(PROFILES),
    'Timeouts are checked at each gossip round: with drill, a member that is silent for 400 ticks is certain to be removed.',
    '',
    'Consistency levels, and what each guarantees for one key while the members do not change:',
    ...formatRows(LEVEL_MEANINGS),
    [
      'Once a member is removed, its copies no longer count, and its keys get other replicas.',
      'To keep absent members, use settings: { removeAfterTicks: 100000 }; suspectAfterTicks sets',
      'when they are suspected. testcases/museum shows the effect of each on/off setting.',
    ].join(' '),
    '',
    'Partition shapes; hosts are assigned to groups at random:',
    ...formatRows(PARTITION_SHAPES),
    '',
    'Checkers, for expect, and what each verifies:',
    ...formatRows(CHECKER_MEANINGS),
    `Each checker can be expected to report ${joinWithOr(VERDICTS)}. In addition:`,
    ...formatRows(EXTRA_EXPECTATIONS),
    '',
    [
      `Every run is checked by ${REQUIRED_STORE_CHECKERS.join(', ')}, even if the file does not list them,`,
      'because the protocol depends on them. To expect one of them to fail, list it as broken.',
      'The built-in store also gets register: promised, unless faults or settings void that promise.',
    ].join(' '),
    '',
    'A whole file:',
    '',
    ...EXAMPLE.trimEnd()
      .split('\n')
      .map((line) => `  ${line}`),
  ];
}

/** A one-line description of each settings profile. */
export const PROFILES = {
  drill:
    'a cluster with disks: gossip every 25 ticks, suspicion after 125, removal after 375; hosts can restart, and replicas run anti-entropy',
  lan: 'the settings of a live cluster: gossip every 500 ticks, suspicion after 2500, removal after 7500; otherwise like drill',
  classic:
    'the classic testcases: gossip every tick, suspicion after 5, removal after 20; no disk latency, and failed nodes never restart',
};

/** A one-line description of each consistency level and its guarantees. */
const LEVEL_MEANINGS: Readonly<Record<(typeof LEVELS)[number], string>> = {
  one: 'a write waits for one durable copy, and a read asks one replica; replicas are eventually consistent',
  quorum:
    'a write waits for a quorum of durable copies, and a read does read repair before it replies; read your writes and monotonic reads',
  linearizable:
    'a write first asks a majority for the newest version; a read writes its result back unless a majority already has it; behaves like a single copy',
  cas: 'consensus per key: compare-and-set, create if absent, update if present; behaves like a single copy, with exact conditions',
};

/** Help for the checkers that accept values other than `holds` and `broken`. */
const EXTRA_EXPECTATIONS = {
  register: `promised, meaning whatever the level guarantees, or the strongest model that must hold: ${formatExtraValues('register')}`,
  availability: `the minimum share of operations that must be answered: ${formatExtraValues('availability')}`,
};

/** Lists the values that only this checker accepts, except `promised`, which the help explains separately. */
function formatExtraValues(checker: string): string {
  const commonValues = ['promised', ...VERDICTS];
  return joinWithOr(listAllowedValues(checker).filter((wanted) => !commonValues.includes(wanted)));
}

/** A complete example scenario, shown at the end of the help. */
export const EXAMPLE = `title: An acknowledged write survives the crash of any one replica
why: W=2 of N=3, so one copy remains, and stabilization restores the third
source: DeCandia et al., Dynamo, SOSP 2007, §4.5 and §4.6
seed: 42
cluster: { nodes: 5, replicas: 3 }
network: { latency: { min: 1, max: 9 }, loss: 1% }
workload: { kind: registers, clients: 3, keys: 4, operations: 300 }
faults:
  - { at: 400, crash: n2 }
  - { at: 600, partition: majority, until: 800 }
  - { at: 900, restart: n2, disk: kept }
heal: 3000
converge: 1000
expect: { acknowledged-writes: holds, convergence: holds }
`;

function formatRows(meanings: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(meanings).map(([name, helpText]) => `  ${name}: ${helpText}`);
}
