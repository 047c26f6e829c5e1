import type { Mutant } from './mutant.ts';

/** Bugs in dropping the promises of keys without a record. */
export const RETIREMENT_MUTANTS: readonly Mutant[] = [
  {
    name: 'promise-dropped-without-floor',
    file: 'src/store/node/repair/promise-retirement.ts',
    find: 'store.raiseBallotFloor(floor, effects);',
    replace: '',
    breaks: 'a promise is dropped although no floor refuses the ballots below it',
  },
];

/** Bugs in the comparison of clocks. */
export const CLOCK_MUTANTS: readonly Mutant[] = [
  {
    name: 'own-clock-suffices',
    file: 'src/store/node/clock/clock-comparison.ts',
    find: 'majorityOf(owners.length)',
    replace: 'majorityOf(1)',
    breaks: 'a node trusts its clock whatever the others say',
  },
];

/** Bugs in purging tombstones and in the expiry of values. */
export const PURGE_MUTANTS: readonly Mutant[] = [
  {
    name: 'purged-by-age',
    file: 'src/store/node/repair/tombstone-purge.ts',
    find: 'const comparedAt = purgeCompares ? findOldestComparisonTick(results, now) : now;',
    replace: 'const comparedAt = now;',
    breaks: 'a tombstone is purged by its age alone, even while a replica is away',
  },
  {
    name: 'unlike-slice-purged',
    file: 'src/store/node/repair/tombstone-purge.ts',
    find: '(purgeCompares && differsOnAnyMember(slice, results))',
    replace: '(false)',
    breaks: 'a tombstone is purged although its slice differs at another replica',
  },
  {
    name: 'purged-before-its-time',
    file: 'src/store/node/repair/tombstone-purge.ts',
    find: 'comparedAt - hintLifeTicks',
    replace: 'comparedAt',
    breaks: 'a tombstone is purged while older writes may still be in flight',
  },
  {
    name: 'nobody-is-missing',
    file: 'src/store/node/repair/full-membership.ts',
    find: '[...this.#everSeenNodes].every((member) => this.#view.isMember(member))',
    replace: 'true',
    breaks: 'tombstones are purged while a removed member, which may come back, is absent',
  },
  {
    name: 'always-settled',
    file: 'src/store/node/repair/anti-entropy.ts',
    find: 'return this.#fullMembership.isComplete && this.#stabilizer.isIdle && this.#log.state.lostKeys.size === 0;',
    replace: 'return true;',
    breaks:
      'a node counts as settled although a member is absent, or it has records to send or has lost some',
  },
  {
    name: 'floor-for-everybody',
    file: 'src/store/node/repair/purge-floors.ts',
    find: 'const fullRing = this.#fullMembership.findFullRing();\n    return fullRing?.preferenceList(key, this.#settings.replicas).includes(member) ?? false;',
    replace: 'return true;',
    breaks: 'a node that only stands in for an owner refuses records below its floor, which it never held',
  },
  {
    name: 'floor-after-loss',
    file: 'src/store/node/durability/durable-state.ts',
    find: 'return this.lostKeys.size > 0 ? undefined : this.#purgeFloors.get(slice);',
    replace: 'return this.#purgeFloors.get(slice);',
    breaks: 'the floors of a replica refuse records that its disk has lost',
  },
  {
    name: 'floor-refuses-nothing',
    file: 'src/store/node/repair/purge-floors.ts',
    find: 'return this.appliesTo(key, this.#self) ? floor : undefined;',
    replace: 'return undefined;',
    breaks: 'a purged record that arrives late is stored again',
  },
  {
    name: 'floor-unknown-to-clocks',
    file: 'src/store/node/repair/anti-entropy.ts',
    find: 'return { ring: this.#view.fingerprint, counter: this.#clock.counter };',
    replace: 'return { ring: this.#view.fingerprint, counter: 0 };',
    breaks: 'versions are issued below a purge floor, so atomic puts are acknowledged and lost',
  },
  {
    name: 'refuted-value-kept',
    file: 'src/store/node/repair/anti-entropy.ts',
    find: 'this.#store.drop(key, effects);',
    replace: '',
    breaks: 'a value whose deletion the others have purged stays where it is',
  },
  {
    name: 'purged-value-confirmed',
    file: 'src/store/node/replication/cluster-replica.ts',
    find: 'if (!records.some((record) => this.#wasDeleted(record))) super',
    replace: 'super',
    breaks: 'a replica confirms the read repair of a purged value',
  },
  {
    name: 'expiry-names-a-write',
    file: 'src/store/node/repair/expiry.ts',
    find: 'const tombstone = recordAt(record, date);',
    replace: 'const tombstone = { ...recordAt(record, date), version: { ...record.version, counter: now } };',
    breaks: 'the tombstone of an expired value takes its version from the clock, and deletes later writes',
  },
];
