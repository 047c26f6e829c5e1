import type { Mutant } from './mutant.ts';

/** Mistakes in keeping copies of records. */
export const CACHE_MUTANTS: readonly Mutant[] = [
  {
    name: 'lease-not-waited-for',
    file: 'src/core/cache/copy-directory.ts',
    find: '      revocation.heldBackReplies.push(acknowledgement);\n      return true;',
    replace: '      continue;',
    breaks: 'a replica tells of what is newer while somebody may be told what was there before',
  },
  {
    name: 'lease-ends-early',
    file: 'src/core/cache/copy-directory.ts',
    find: 'return (now + leaseTicks + leaseMarginTicks) as Tick;',
    replace: 'return (now + Math.floor(leaseTicks / 2) + 0 * leaseMarginTicks) as Tick;',
    breaks: 'a replica takes a lease for over that its holder still counts on',
  },
  {
    name: 'lease-forgotten-at-restart',
    file: 'src/core/cache/copy-directory.ts',
    find: "options.settings.cacheCoherence === 'lease' && options.incarnation > 1",
    replace: "options.settings.cacheCoherence === 'lease' && options.incarnation < 1",
    breaks: 'a replica that starts again speaks of keys that it has lent',
  },
  {
    name: 'lent-while-recalled',
    file: 'src/core/cache/copy-directory.ts',
    find: 'if (!isRecordStable || this.#revocations.has(key)) return false;',
    replace: '',
    breaks: 'a replica lends what it is about to replace, or what the ring is about to move',
  },
  {
    name: 'any-lender-will-do',
    file: 'src/core/cache/cache-query.ts',
    find: 'message.willNotify && this.#leasePoll.addReply(from, records, absentKeys).length > 0',
    replace: 'message.willNotify',
    breaks: 'a copy is told though one replica alone has lent it',
  },
  {
    name: 'revoked-copy-stays',
    file: 'src/core/cache/cache.ts',
    find: '    else if (isOlder) this.#copies.delete(key);\n',
    replace: '',
    breaks: 'a copy that was called back is told on',
  },
  {
    name: 'revoked-question-counts',
    file: 'src/core/cache/cache.ts',
    find: '    for (const query of this.#queries.values()) if (query.key === key) query.isOutdated = true;\n    const copy',
    replace: '    const copy',
    breaks: 'what was called back while it was under way is kept',
  },
  {
    name: 'copy-outlives-its-lease',
    file: 'src/core/cache/cache.ts',
    find: 'now < copy.expiresAt && !isExpired(copy.record, now)',
    replace: '!isExpired(copy.record, now)',
    breaks: 'a copy is told when its time is over',
  },
  {
    name: 'lease-from-the-answer',
    file: 'src/core/cache/cache.ts',
    find: 'expiresAt: addTicks(requestedAt, lifetime as Ticks)',
    replace: 'expiresAt: addTicks(addTicks(requestedAt, lifetime as Ticks), lifetime as Ticks)',
    breaks: 'a copy is told for longer than those who lent it wait',
  },
  {
    name: 'old-epoch-keeps-its-copies',
    file: 'src/core/node.ts',
    find: 'parts.caching?.cache.ringChanged(now, effects);',
    replace: '',
    breaks: 'a copy from replicas of an earlier ring is told on, until its lease is over',
  },
  {
    name: 'handed-over-before-it-is-back',
    file: 'src/core/node.ts',
    find: ' && caching?.directory.mayHaveLeases(this.#now) !== true',
    replace: '',
    breaks: 'replicas hand a range over while somebody may be told copies that they lent',
  },
];
