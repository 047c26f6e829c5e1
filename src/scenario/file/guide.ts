import { either } from '../../lib/words.ts';
import { CHECKER_MEANINGS, CHECKER_NAMES, REQUIRED_STORE_CHECKERS } from '../expectation.ts';
import { PARTITION_SHAPES } from '../faults/compound/partition-shapes.ts';
import { listExpectations } from './expectation-fields.ts';
import type { LEVELS } from './scalars.ts';

/** Returns the closing lines of `help scenario`: profiles, levels, partition shapes, checkers and an example file. */
export function formatGuide(): readonly string[] {
  return [
    'Profiles:',
    ...formatRows(PROFILES),
    'Silence is noticed at the next round of gossip: under drill, a member that is away for 400 ticks has been removed.',
    '',
    'Levels, for consistency and level, and what each promises for one key while its members stay:',
    ...formatRows(LEVEL_MEANINGS),
    [
      'A member that the others remove is a member no more: its copies count no longer, and its keys get other replicas.',
      'Where that is not meant, settings: { removeAfterTicks: 100000 } keeps members that are away; suspectAfterTicks says',
      'from when on they are suspected. testcases/museum shows what each switch of settings does, on and off.',
    ].join(' '),
    '',
    'Shapes of a partition; the seed says which host is where:',
    ...formatRows(PARTITION_SHAPES),
    '',
    'Checkers, for expect, and what each demands:',
    ...formatRows(Object.fromEntries(CHECKER_NAMES.map((checker) => [checker, CHECKER_MEANINGS[checker]]))),
    `Each may be asked to say ${either(listExpectations('convergence'))}; besides,`,
    ...formatRows(EXTRA_EXPECTATIONS),
    '',
    [
      `Every run is judged by ${REQUIRED_STORE_CHECKERS.join(', ')}, whether the file names them or not:`,
      'they are what the protocol rests on. A file that wants one of them broken says so.',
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
    'a cluster with disks: gossip every 25 ticks, suspicion after 125, removal after 375; hosts come back, replicas compare what they hold',
  lan: 'the live cluster, where a tick is a millisecond: gossip every 500 ticks, suspicion after 2500, removal after 7500; else as drill',
  classic:
    'the classic testcases: gossip in each tick, suspicion after 5, removal after 20; no disk to wait for, and a failed node stays failed',
};

/** A one-line description of each consistency level and its guarantees. */
export const LEVEL_MEANINGS: Readonly<Record<(typeof LEVELS)[number], string>> = {
  one: 'a write is one durable copy, a read asks one replica; all replicas agree in the end',
  quorum:
    'a quorum of durable copies; a read writes back what it answers first; read your writes, and never go back',
  linearizable:
    'a write asks a majority for the newest version and writes above it, a read likewise unless a majority already agrees; one copy, as far as anybody can tell',
  cas: 'consensus on the key: compare-and-set, create if absent, update if present; one copy, and conditions are exact',
};

/** Help for the checkers that accept values other than `holds` and `broken`. */
const EXTRA_EXPECTATIONS = {
  register: `promised, which is what the level promises, or the strongest model that must hold: ${formatExtraValues('register')}`,
  availability: `the least share of operations that must be answered: ${formatExtraValues('availability')}`,
};

function formatExtraValues(checker: string): string {
  const commonValues = ['promised', ...listExpectations('convergence')];
  return either(listExpectations(checker).filter((wanted) => !commonValues.includes(wanted)));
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
  return Object.entries(meanings).map(([name, meaning]) => `  ${name}: ${meaning}`);
}
