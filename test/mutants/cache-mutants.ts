import type { Mutant } from './mutant.ts';

/** Bugs in caches and leases. */
export const CACHE_MUTANTS: readonly Mutant[] = [
  {
    name: 'lease-not-waited-for',
    file: 'src/store/node/cache/copy-directory.ts',
    find: '      revocation.delayedReplies.push(acknowledgement);\n      return true;',
    replace: '      continue;',
    breaks: 'a replica replies with a newer record while a lease on the old one is still valid',
  },
  {
    name: 'lease-ends-early',
    file: 'src/store/node/cache/copy-directory.ts',
    find: 'return (now + getLeaseWaitTicks(this.#settings)) as Tick;',
    replace: 'return (now + Math.floor(getLeaseWaitTicks(this.#settings) / 2.25)) as Tick;',
    breaks: 'a replica considers a lease expired while its holder still uses it',
  },
  {
    name: 'lease-forgotten-at-restart',
    file: 'src/store/node/cache/earlier-leases.ts',
    find: 'incarnation > 1',
    replace: 'incarnation < 1',
    breaks: 'a restarted replica replies about keys that may still be leased',
  },
  {
    name: 'lent-while-recalled',
    file: 'src/store/node/cache/copy-directory.ts',
    find: 'if (!isRecordStable || this.#revocations.has(key)) return false;',
    replace: '',
    breaks: 'a replica grants a lease on a record that is being replaced or moved',
  },
  {
    name: 'any-lender-will-do',
    file: 'src/store/node/cache/cache-query.ts',
    find: 'willNotify && this.#notifyPoll.addReply(from, records, absentKeys).length > 0',
    replace: 'willNotify',
    breaks: 'a copy is cached although only one replica has granted a lease',
  },
  {
    name: 'revoked-copy-stays',
    file: 'src/store/node/cache/cache.ts',
    find: '    else if (isOlder) this.#copies.delete(key);\n',
    replace: '',
    breaks: 'a revoked copy still answers reads',
  },
  {
    name: 'revoked-question-counts',
    file: 'src/store/node/cache/cache.ts',
    find: '    this.#markQueriesOutdated(key);\n    const copy',
    replace: '    const copy',
    breaks: 'a copy that was revoked while it was in flight is cached',
  },
  {
    name: 'copy-outlives-its-lease',
    file: 'src/store/node/cache/cache.ts',
    find: 'now < copy.expiresAt && !isExpired(copy.record, date)',
    replace: '!isExpired(copy.record, date)',
    breaks: 'an expired copy still answers reads',
  },
  {
    name: 'lease-from-the-answer',
    file: 'src/store/node/cache/cache.ts',
    find: 'expiresAt: addTicks(requestedAt, lifetime)',
    replace: 'expiresAt: addTicks(addTicks(requestedAt, lifetime), lifetime)',
    breaks: 'a copy is used for longer than its replicas wait for it',
  },
  {
    name: 'old-epoch-keeps-its-copies',
    file: 'src/store/node/node.ts',
    find: 'parts.caching?.cache.onRingChanged(now, effects);',
    replace: '',
    breaks: 'a copy from the replicas of an earlier epoch is used until its lease expires',
  },
  {
    name: 'handed-over-before-it-is-back',
    file: 'src/store/node/node.ts',
    find: 'caching?.directory.mayHaveLeases(this.#now) !== true;',
    replace: 'caching?.directory.mayHaveLeases(this.#now) !== true || caching !== undefined;',
    breaks: 'replicas hand a range over while their leases are still valid',
  },
  {
    name: 'eviction-without-floor',
    file: 'src/store/node/cache/eviction-floor.ts',
    find: 'return version && { key, version, value: null };',
    replace: 'return key === undefined ? version && { key, version, value: null } : undefined;',
    breaks:
      'a replica forgets that it has seen an evicted write, so the old value of another replica returns',
  },
];

/** Bugs that show only if the leases of nodes, or of a node's incarnations, have different lengths. */
export const UNEQUAL_LEASE_MUTANTS: readonly Mutant[] = [
  {
    name: 'holder-uses-own-lease',
    file: 'src/store/node/cache/cache.ts',
    find: 'Math.min(leaseTicks, grantedTicks)',
    replace: 'Math.max(leaseTicks, 0 * grantedTicks)',
    breaks: 'a copy is used for the length of its own node, whatever the replicas have granted',
  },
  {
    name: 'longest-grant-counts',
    file: 'src/store/node/cache/cache-query.ts',
    find: 'leaseTicks < this.grantedTicks',
    replace: '(leaseTicks > this.grantedTicks || this.grantedTicks === Infinity)',
    breaks: 'a copy is used until the longest of its grants ends',
  },
  {
    name: 'restart-waits-own-lease',
    file: 'src/store/node/cache/earlier-leases.ts',
    find: 'Math.max(loggedTicks, this.#waitTicks)',
    replace: 'Math.max(0 * loggedTicks, this.#waitTicks)',
    breaks:
      'a replica that restarts with a shorter lease does not wait for the longer ones that it has granted',
  },
  {
    name: 'lease-wait-lowered-early',
    file: 'src/store/node/cache/earlier-leases.ts',
    find: 'this.coversNewLeases && this.mayBeActive(now)',
    replace: 'this.coversNewLeases && !this.mayBeActive(now)',
    breaks: 'after two quick restarts, a replica has forgotten the longer leases from before the first',
  },
  {
    name: 'lease-margin-fixed',
    file: 'src/store/node/profiles.ts',
    find: 'scaleLeaseMargin(profile, settings.leaseTicks)',
    replace: 'scaleLeaseMargin(profile, profile.leaseTicks)',
    breaks: 'a long lease has the margin of a short one, which clocks outrun',
  },
];
