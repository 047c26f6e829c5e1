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
    find: 'this.#parts = parts;',
    replace: 'this.#parts = parts; this.#settings = { ...settings, purgeCompares: false };',
    breaks: 'a tombstone is purged by its age alone, even while a replica is away',
  },
  {
    name: 'unlike-slice-purged',
    file: 'src/store/node/repair/tombstone-purge.ts',
    find: 'differingSlices.has(slice)',
    replace: 'differingSlices.has(slice) && false',
    breaks: 'a tombstone is purged although its slice differs at another replica',
  },
  {
    name: 'purged-before-its-time',
    file: 'src/store/node/repair/tombstone-purge.ts',
    find: 'this.#settings = settings;',
    replace: 'this.#settings = { ...settings, hintLifeTicks: ticks(1) };',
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
    find: 'return this.#fullMembership.isComplete && this.#stabilizer.isIdle && lostKeys.size === 0;',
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
    find: 'counter: this.#clock.counter,',
    replace: 'counter: 0,',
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

/** Bugs in purging tombstones early, and in what the owners remember of that. */
export const EARLY_PURGE_MUTANTS: readonly Mutant[] = [
  {
    name: 'no-early-purge',
    file: 'src/store/node/repair/purge-sweep.ts',
    find: 'PRESSURE_SHARE = 0.8',
    replace: 'PRESSURE_SHARE = Infinity',
    breaks: 'tombstones keep their whole life however full a node is',
  },
  {
    name: 'snapshot-without-dates',
    file: 'src/store/node/durability/tombstone-ages.ts',
    find: 'return { date, listKeys:',
    replace: 'return { date: date + 1_000_000, listKeys:',
    breaks: 'the age of a tombstone does not survive a restart',
  },
  {
    name: 'purged-write-retried',
    file: 'src/store/node/replication/plan-ballot.ts',
    find: '|| mayBePurged())',
    replace: '|| (mayBePurged() && false))',
    breaks: 'a retry is applied again after an early purge has erased its first attempt',
  },
  {
    name: 'marked-tombstone-purged',
    file: 'src/store/node/repair/purge-sweep.ts',
    find: 'isEarly && hasMarks(record)',
    replace: 'isEarly && hasMarks(undefined)',
    breaks: 'a tombstone is purged early although the first attempt of a retried write may still arrive',
  },
  {
    name: 'purge-unannounced',
    file: 'src/store/node/repair/purge-sweep.ts',
    find: 'return isKnown && storedAt',
    replace: 'return (isKnown || isEarly) && storedAt',
    breaks: 'a tombstone is purged early before all owners know of it',
  },
  {
    name: 'purges-not-handed-over',
    file: 'src/store/node/repair/purge-ledger.ts',
    find: 'this.history === NO_PURGES',
    replace: 'this.history.horizon >= NO_PURGES.horizon',
    breaks: 'a node becomes an owner before it knows of earlier purges',
  },
  {
    name: 'joining-node-judges-retry',
    file: 'src/store/node/node.ts',
    find: '!this.parts.purgeLedger.isComplete',
    replace: 'false',
    breaks: 'a node that has not heard of earlier purges applies a retry',
  },
  {
    name: 'purged-beside-hint',
    file: 'src/store/node/repair/anti-entropy.ts',
    find: 'hints.size > 0 && this.#settings.purgeFloor',
    replace: 'hints.size < 0 && this.#settings.purgeFloor',
    breaks: 'a tombstone is purged early although a hint still has its value',
  },
];

/** Bugs by which an old copy of a disk brings back what was deleted and purged. */
export const OLD_COPY_MUTANTS: readonly Mutant[] = [
  {
    name: 'old-value-kept',
    file: 'src/store/node/durability/suspect-values.ts',
    find: 'store.drop(key, effects);',
    replace: '',
    breaks: 'a recovering node keeps a value that no other replica has',
  },
  {
    name: 'old-value-passed-on',
    file: 'src/store/node/durability/suspect-values.ts',
    find: '!this.#withholds(key)',
    replace: 'true || !this.#withholds(key)',
    breaks: 'a recovering node sends its values before it knows which are deleted',
  },
  {
    name: 'old-hint-kept',
    file: 'src/store/node/durability/suspect-values.ts',
    find: "store.log.append({ kind: 'hint-over', owner, key, version }, effects);",
    replace: '',
    breaks: 'a recovering node delivers hints from before a purge',
  },
];
