/** Maps the names that programs give their operations (verbs) to those of the checkers. */
import type { EventTable } from './event-table.ts';
import type { Family, Verb } from './verb.ts';
import { verbCode, verbNames } from './verb.ts';

/** @returns undefined if the text is not an operation of a register or a store */
export function parseVerb(text: unknown): Verb | undefined {
  return verbNames.find((name) => name === text);
}

export function getFamily(verb: Verb): Family {
  return verbCode[verb] <= verbCode.cas ? 'register' : 'store';
}

/** Synonyms of the operations of registers and stores. */
const synonyms = new Map<string, Verb>([
  ['r', 'read'],
  ['w', 'write'],
  ['compare-and-set', 'cas'],
  ['compareandset', 'cas'],
  ['compare-and-swap', 'cas'],
  ['compareandswap', 'cas'],
  ['del', 'delete'],
  ['remove', 'delete'],
]);

/**
 * Synonyms for the operations of locks, counters and sets. Maelstrom's `broadcast` adds to a set that all nodes have.
 */
const objectSynonyms = new Map([
  ['lock', 'acquire'],
  ['trylock', 'acquire'],
  ['unlock', 'release'],
  ['incr', 'increment'],
  ['decr', 'decrement'],
  ['broadcast', 'add'],
]);

/** Synonyms for the operations of a queue. Those of a stack have the same names. */
const queueSynonyms = new Map([
  ['push', 'enqueue'],
  ['pop', 'dequeue'],
]);

/** Synonyms that only apply in a store, where `read` and `write` have a key. */
const storeSynonyms = new Map<string, Verb>([
  ['read', 'get'],
  ['write', 'put'],
  ['set', 'put'],
]);

/**
 * Replaces synonyms by the names that the checkers use. `set` means `put` if others are `get`, and so do `read`
 * and `write` in a store.
 */
export function normalizeVerbs({ verbs }: EventTable, isQueue = false): void {
  const normalized = verbs.map((verb) => {
    const lowerCase = verb.toLowerCase();
    return (
      parseVerb(lowerCase) ??
      synonyms.get(lowerCase) ??
      objectSynonyms.get(lowerCase) ??
      (isQueue ? queueSynonyms.get(lowerCase) : undefined) ??
      verb
    );
  });
  const isStore =
    normalized.includes('get') ||
    normalized.some((verb) => ['put', 'create', 'update', 'delete'].includes(verb));
  for (const [number, verb] of normalized.entries())
    verbs[number] = (isStore ? storeSynonyms.get(verb.toLowerCase()) : undefined) ?? verb;
}

/** The family of all operations; undefined if they belong to none or to both. Both have `cas`. */
export function commonFamily(verbs: readonly string[]): Family | undefined {
  const families = new Set(verbs.filter((name) => name !== 'cas').map(parseFamily));
  if (families.size === 0) return 'register';
  const [family] = families;
  return families.size === 1 ? family : undefined;
}

function parseFamily(name: string): Family | undefined {
  const verb = parseVerb(name);
  return verb === undefined ? undefined : getFamily(verb);
}
