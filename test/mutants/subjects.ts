import { must } from '../../src/base/lib/assert.ts';
import { MOVED_PUT_MUTANTS, OUTRANKED_RETRY_MUTANTS, RETRY_MUTANTS } from './attempt-mutants.ts';
import { CACHE_MUTANTS, UNEQUAL_LEASE_MUTANTS } from './cache-mutants.ts';
import { CLUSTER_ID_MUTANTS, CLUSTER_TIME_MUTANTS, FULL_STOP_MUTANTS } from './cluster-mutants.ts';
import { CONSISTENCY_MUTANTS } from './consistency-mutants.ts';
import { DURABILITY_MUTANTS } from './durability-mutants.ts';
import { HINT_MUTANTS } from './hint-mutants.ts';
import {
  DRIFTING_LEASES,
  LEASES_OVER_RESTARTS,
  LEASES_UNDER_FAULTS,
  SHORTENED_LEASES,
} from './hunts/cache-hunts.ts';
import { CRUD_UNDER_LOSS } from './hunts/classic-hunts.ts';
import { LATE_DUPLICATES, ONE_REPLICA_DOWN, STEADY_GROUP } from './hunts/client-hunts.ts';
import { DISK_ROT, REPEATED_POWER_CUTS } from './hunts/disk-hunts.ts';
import {
  HINT_AFTER_EARLY_PURGE,
  OLD_COPY_AFTER_PURGE,
  OWNER_CUT_OFF_FROM_PURGE,
  RESTARTS_BESIDE_TOMBSTONES,
  RETRIES_AFTER_EARLY_PURGE,
} from './hunts/early-purge-hunts.ts';
import { HINTS_ONLY } from './hunts/hint-hunts.ts';
import type { Hunt } from './hunts/hunt-plan.ts';
import { INTERLEAVED_ROUNDS } from './hunts/interleaving-hunts.ts';
import { COMPETING_BALLOTS, MIXED_LEVELS, PROMISES_OVER_CRASHES } from './hunts/level-hunts.ts';
import { LOSSLESS_STABILIZATION, MANY_JOINS, MEMBER_CHURN } from './hunts/member-hunts.ts';
import { EMPTIED_NODES } from './hunts/memory-hunts.ts';
import {
  EXPIRY_WITH_SKEW,
  LATE_REPAIR_AFTER_PURGE,
  LATE_WRITES_AFTER_PURGE,
  PURGE_WITH_ABSENT_REPLICA,
  ROT_AFTER_PURGE,
  STAND_IN_AFTER_PURGE,
  WRITES_BESIDE_TOMBSTONE,
} from './hunts/purge-hunts.ts';
import { PUT_BESIDE_RETRY } from './hunts/retry-hunts.ts';
import { CHANGING_RING, COMPETING_LEADERS, SUCCESSIVE_CHANGES } from './hunts/ring-hunts.ts';
import { readHunt, readSwarmHunt, readTestcaseHunt } from './hunts/scenario-hunt.ts';
import { LISTING_MUTANTS } from './listing-mutants.ts';
import { MEMBERSHIP_MUTANTS } from './membership-mutants.ts';
import { FULL_RING_MUTANTS, MEMORY_MUTANTS } from './memory-mutants.ts';
import type { Mutant } from './mutant.ts';
import { OWNERSHIP_MUTANTS } from './ownership-mutants.ts';
import {
  CLOCK_MUTANTS,
  EARLY_PURGE_MUTANTS,
  OLD_COPY_MUTANTS,
  PURGE_MUTANTS,
  RETIREMENT_MUTANTS,
} from './purge-mutants.ts';
import { REPAIR_MUTANTS } from './repair-mutants.ts';
import { REPLICATION_MUTANTS } from './replication-mutants.ts';
import { SWIM_MUTANTS } from './swim-mutants.ts';
import {
  LATE_TRANSACTION_MUTANTS,
  LOCK_MUTANTS,
  LOCK_SHORTCUT_MUTANTS,
  TRANSACTION_MUTANTS,
  TRANSACTION_SHORTCUT_MUTANTS,
} from './transaction-mutants.ts';
import { WATCH_MUTANTS } from './watch-mutants.ts';

/** The mutants of one part of the core, and the hunts that look for them, in the order in which they run. */
export interface Subject {
  readonly mutants: readonly Mutant[];
  readonly hunts: readonly Hunt[];
}

const BAD_INTRODUCERS = readHunt('dead and foreign doors');
const POWER_CUT = readHunt('power cut');

/** All mutants, by the part of the core that they break. */
export const SUBJECTS: readonly Subject[] = [
  {
    mutants: REPLICATION_MUTANTS,
    hunts: [
      STEADY_GROUP,
      readHunt('skewed clocks'),
      LATE_DUPLICATES,
      ONE_REPLICA_DOWN,
      MEMBER_CHURN,
      REPEATED_POWER_CUTS,
      CRUD_UNDER_LOSS,
      readHunt('repeated requests'),
    ],
  },
  {
    mutants: CONSISTENCY_MUTANTS,
    hunts: [
      COMPETING_BALLOTS,
      readHunt('crowded key'),
      INTERLEAVED_ROUNDS,
      readHunt('atomic registers'),
      MIXED_LEVELS,
      PROMISES_OVER_CRASHES,
      POWER_CUT,
    ],
  },
  {
    mutants: DURABILITY_MUTANTS,
    hunts: [
      POWER_CUT,
      REPEATED_POWER_CUTS,
      readHunt('restart of all'),
      LATE_DUPLICATES,
      DISK_ROT,
      ROT_AFTER_PURGE,
    ],
  },
  {
    mutants: REPAIR_MUTANTS,
    hunts: [
      LOSSLESS_STABILIZATION,
      readHunt('offers that cross'),
      readHunt('missed while away'),
      MANY_JOINS,
      MEMBER_CHURN,
    ],
  },
  {
    mutants: PURGE_MUTANTS,
    hunts: [
      PURGE_WITH_ABSENT_REPLICA,
      ROT_AFTER_PURGE,
      STAND_IN_AFTER_PURGE,
      WRITES_BESIDE_TOMBSTONE,
      LATE_WRITES_AFTER_PURGE,
      LATE_REPAIR_AFTER_PURGE,
      EXPIRY_WITH_SKEW,
      readHunt('missed overwrite'),
    ],
  },
  {
    mutants: EARLY_PURGE_MUTANTS,
    hunts: [
      RESTARTS_BESIDE_TOMBSTONES,
      HINT_AFTER_EARLY_PURGE,
      OWNER_CUT_OFF_FROM_PURGE,
      RETRIES_AFTER_EARLY_PURGE,
      readSwarmHunt('early-purges'),
    ],
  },
  { mutants: OLD_COPY_MUTANTS, hunts: [OLD_COPY_AFTER_PURGE] },
  { mutants: RETIREMENT_MUTANTS, hunts: [readSwarmHunt('retired-promises')] },
  { mutants: CLOCK_MUTANTS, hunts: [readSwarmHunt('one-wrong-clock')] },
  { mutants: CLUSTER_ID_MUTANTS, hunts: [readSwarmHunt('two-clusters-stay-two')] },
  { mutants: FULL_STOP_MUTANTS, hunts: [readSwarmHunt('empty-nodes-deny-no-key')] },
  { mutants: CLUSTER_TIME_MUTANTS, hunts: [readSwarmHunt('corrected-clocks-end-no-value')] },
  { mutants: HINT_MUTANTS, hunts: [HINTS_ONLY] },
  {
    mutants: MEMBERSHIP_MUTANTS,
    hunts: [
      readHunt('back at the door'),
      LOSSLESS_STABILIZATION,
      MANY_JOINS,
      readHunt('classic group'),
      readHunt('slow rumours'),
      BAD_INTRODUCERS,
      MEMBER_CHURN,
    ],
  },
  {
    mutants: SWIM_MUTANTS,
    hunts: [
      readHunt('one cut link'),
      readHunt('refuted suspicions'),
      readHunt('parts that meet again'),
      readHunt('halves that meet again'),
      readHunt('one life after the other'),
      BAD_INTRODUCERS,
      readHunt('asleep over a suspicion'),
    ],
  },
  {
    mutants: OWNERSHIP_MUTANTS,
    hunts: [
      readHunt('changes written out'),
      readHunt('legacies written out'),
      COMPETING_LEADERS,
      SUCCESSIVE_CHANGES,
      CHANGING_RING,
    ],
  },
  { mutants: TRANSACTION_MUTANTS, hunts: [readHunt('transactions under faults')] },
  { mutants: LATE_TRANSACTION_MUTANTS, hunts: [readSwarmHunt('overtaken-transactions')] },
  { mutants: LOCK_MUTANTS, hunts: [readHunt('locks under faults')] },
  { mutants: TRANSACTION_SHORTCUT_MUTANTS, hunts: [readSwarmHunt('bank'), readSwarmHunt('transactions')] },
  {
    mutants: LOCK_SHORTCUT_MUTANTS,
    hunts: [
      readSwarmHunt('locks'),
      readSwarmHunt('bank'),
      readHunt('locks under loss'),
      readSwarmHunt('purged-locks'),
    ],
  },
  { mutants: RETRY_MUTANTS, hunts: [readSwarmHunt('overtaken-attempts')] },
  { mutants: OUTRANKED_RETRY_MUTANTS, hunts: [PUT_BESIDE_RETRY, readSwarmHunt('retries-beside-puts')] },
  { mutants: MOVED_PUT_MUTANTS, hunts: [readSwarmHunt('puts-beside-first-ballots')] },
  {
    mutants: MEMORY_MUTANTS,
    hunts: [readHunt('overwritten key'), readSwarmHunt('full-nodes'), EMPTIED_NODES],
  },
  {
    mutants: FULL_RING_MUTANTS,
    hunts: [
      readHunt('full rings'),
      readTestcaseHunt('regression', 'relearning-outlasts-a-removed-owner'),
      readTestcaseHunt('regression', 'a-removal-waits-for-the-only-copy'),
      readTestcaseHunt('regression', 'a-promise-blocks-no-removal'),
    ],
  },
  {
    mutants: LISTING_MUTANTS,
    hunts: [readHunt('half stored writes'), readHunt('skipped tombstones'), readSwarmHunt('listings')],
  },
  { mutants: WATCH_MUTANTS, hunts: [readHunt('watchers')] },
  {
    mutants: UNEQUAL_LEASE_MUTANTS,
    hunts: [SHORTENED_LEASES, DRIFTING_LEASES, readSwarmHunt('unequal-leases')],
  },
  {
    mutants: CACHE_MUTANTS,
    hunts: [
      readHunt('lenders that leave'),
      LEASES_UNDER_FAULTS,
      readHunt('copies called back'),
      LEASES_OVER_RESTARTS,
      readHunt('evicting replicas'),
    ],
  },
];

export const MUTANTS: readonly Mutant[] = SUBJECTS.flatMap(({ mutants }) => mutants);

export const HUNTS: readonly Hunt[] = [...new Set(SUBJECTS.flatMap(({ hunts }) => hunts))];

/** Names of the hunts that look for a mutant. */
export function listHunts(mutant: Mutant): readonly string[] {
  const { hunts } = must(
    SUBJECTS.find(({ mutants }) => mutants.includes(mutant)),
    `subject of ${mutant.name}`,
  );
  return hunts.map(({ name }) => name);
}
