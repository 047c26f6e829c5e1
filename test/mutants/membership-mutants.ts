import type { Mutant } from './mutant.ts';

/** Bugs in admission and in the failure detector `heartbeat`. */
export const MEMBERSHIP_MUTANTS: readonly Mutant[] = [
  {
    name: 'removed-in-haste',
    file: 'src/store/node/core/membership/heartbeat-table.ts',
    find: 'const suspectBefore = now - this.#settings.suspectAfterTicks;\n    const removeBefore = now - this.#settings.removeAfterTicks;',
    replace:
      'const suspectBefore = now - this.#settings.gossipIntervalTicks;\n    const removeBefore = now - this.#settings.suspectAfterTicks / 2;',
    breaks: 'members are removed before their heartbeats can have spread',
  },
  {
    name: 'removed-late',
    file: 'src/store/node/core/membership/heartbeat-table.ts',
    find: 'const removeBefore = now - this.#settings.removeAfterTicks;',
    replace: 'const removeBefore = now - 2 * this.#settings.removeAfterTicks;',
    breaks: 'a failed member stays twice as long',
  },
  {
    name: 'never-removed',
    file: 'src/store/node/core/membership/heartbeat-table.ts',
    find: "this.#listener(isRemoved ? 'removed' : 'suspected', this.#memberRows.ids[row] as NodeId);",
    replace: "if (!isRemoved) this.#listener('suspected', this.#memberRows.ids[row] as NodeId);",
    breaks: 'the failure detector does not report removals, so the ring keeps dead nodes',
  },
  {
    name: 'removal-counts-from-news',
    file: 'src/store/node/core/membership/heartbeat-table.ts',
    find: 'const isRemoved = !isAfter(this.#sentAt[row] as number, removeBefore);',
    replace: 'const isRemoved = !isAfter(this.#receivedAt[row] as number, removeBefore);',
    breaks: 'the time until removal counts from when a heartbeat was received, not from when it was sent',
  },
  {
    name: 'join-not-retried',
    file: 'src/store/node/core/membership/membership.ts',
    find: 'if (!this.#isAdmitted) this.#requestAdmission(now, effects);',
    replace: '',
    breaks: 'a node whose request to join is lost waits for ever',
  },
  {
    name: 'join-with-stale-beat',
    file: 'src/store/node/core/membership/heartbeat-detector.ts',
    find: "const message = { kind: 'join', incarnation, beat: heartbeat } as const;",
    replace: "const message = { kind: 'join', incarnation: 1, beat: 0 } as const;",
    breaks: 'a restarted node asks for admission with its first incarnation',
    escapes: 'its next round of gossip has the right incarnation',
  },
  {
    name: 'new-life-ignored',
    file: 'src/store/node/core/membership/heartbeat-table.ts',
    find: 'else if (id !== this.self) this.#updateIncarnation(row, list.memberRows, listRow);',
    replace: '',
    breaks: 'a restarted node is taken for its previous incarnation, so its heartbeats seem old',
  },
  {
    name: 'no-knocking',
    file: 'src/store/node/core/membership/heartbeat-detector.ts',
    find: 'this.#contactRemovedMember(message, effects);',
    replace: '',
    breaks: 'the halves of a healed partition do not find each other',
  },
  {
    name: 'old-rumour-revives',
    file: 'src/store/node/core/membership/heartbeat-table.ts',
    find: 'if (state === REMOVED && isAfter(now - this.#settings.suspectAfterTicks, sentAt)) return;',
    replace: '',
    breaks: 'late gossip makes a removed node a member again for a moment',
    escapes: 'it is a member for a moment and is removed again in time; no checker counts how often',
  },
  {
    name: 'silent-members-gossiped',
    file: 'src/store/node/core/membership/heartbeat-table.ts',
    find: 'words[start + row] = NO_NEWS;',
    replace: '',
    breaks: 'suspected and removed members are gossiped about',
    escapes: 'a heartbeat says when it was sent, so repeating an old one changes nothing',
  },
];
