/** The rules of 0.6.0 on founding, forced removal and time, each put back. */
import type { Mutant } from './mutant.ts';

const FOLDER = 'src/store/node';

export const CLUSTER_ID_MUTANTS: readonly Mutant[] = [
  {
    name: 'clusters-share-an-id',
    file: `${FOLDER}/cluster/cluster-entry.ts`,
    find: 'const clusterId = this.#driver.drawId();',
    replace: "const clusterId = '1';",
    breaks: 'two founders choose the same ID, as they did if both had one number',
  },
];

export const FULL_STOP_MUTANTS: readonly Mutant[] = [
  {
    name: 'new-cluster-answers-reads',
    file: `${FOLDER}/ownership/ownership.ts`,
    find: 'return epoch !== undefined && lacksExpectedOwners(',
    replace: 'return Number.isNaN(0) && epoch !== undefined && lacksExpectedOwners(',
    breaks: 'only writes wait for the expected nodes',
  },
  {
    name: 'first-join-ends-the-wait',
    file: `${FOLDER}/ownership/ring-leader.ts`,
    find: '>= this.#settings.expectedOwners',
    replace: '>= 2',
    breaks: 'a new cluster serves with two nodes, however many it expects',
  },
  {
    name: 'survivor-waits-for-lost-owners',
    file: `${FOLDER}/identity/claim.ts`,
    find: 'grantCount === remainingCount',
    replace: 'grantCount > remainingCount',
    breaks: 'a restarted node needs a majority even after a forced removal',
  },
];

export const CLUSTER_TIME_MUTANTS: readonly Mutant[] = [
  {
    name: 'date-follows-system-clock',
    file: `${FOLDER}/clock/cluster-time.ts`,
    find: 'if (this.toStore !== undefined) return this.#recordGain(gain, now);',
    replace: 'if (this.toStore !== undefined) this.#recordGain(gain, now);',
    breaks: 'a running node leaps to its corrected system clock',
  },
  {
    name: 'offset-not-stored',
    file: `${FOLDER}/clock/cluster-time.ts`,
    find: '(mayBeAhead ? 0 : offset)',
    replace: '(mayBeAhead ? 0 : 0)',
    breaks: 'after a full stop, the nodes take their system clocks for the time',
  },
];
