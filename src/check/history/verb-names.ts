/** Normalizes verbs, the operation names in a history, to the names that the checkers expect. */
import type { EventTable } from './event-table.ts';
import { type Family, type Verb, verbCode, verbNames } from './verb.ts';

/** Returns `text` as a `Verb`, or undefined if it is not a register or store operation. */
export function parseVerb(text: unknown): Verb | undefined {
  return verbNames.find((name) => name === text);
}

export function getFamily(verb: Verb): Family {
  // The register verbs have the lowest codes, ending with `cas`.
  return verbCode[verb] <= verbCode.cas ? 'register' : 'store';
}

/** Synonyms for register and store operations. */
const registerSynonyms = new Map<string, Verb>([
  ['r', 'read'],
  ['w', 'write'],
  ['compare-and-set', 'cas'],
  ['compareandset', 'cas'],
  ['compare-and-swap', 'cas'],
  ['compareandswap', 'cas'],
  ['del', 'delete'],
  ['remove', 'delete'],
]);

/** Synonyms for lock, counter and set operations. Maelstrom's `broadcast` adds to a shared set. */
const objectSynonyms = new Map([
  ['lock', 'acquire'],
  ['trylock', 'acquire'],
  ['unlock', 'release'],
  ['incr', 'increment'],
  ['decr', 'decrement'],
  ['broadcast', 'add'],
]);

/** Synonyms that apply only if the model is a queue, because a stack uses the same names. */
const queueSynonyms = new Map([
  ['push', 'enqueue'],
  ['pop', 'dequeue'],
]);

/** Synonyms that apply only in a key-value store. */
const storeSynonyms = new Map<string, Verb>([
  ['read', 'get'],
  ['write', 'put'],
  ['set', 'put'],
]);

/**
 * Replaces synonyms in `table.verbNames` with their canonical names, in place. If any verb is specific to a
 * key-value store, `read`, `write` and `set` are mapped to `get` and `put` as well.
 */
export function normalizeVerbs(table: EventTable, isQueue = false): void {
  const normalized = table.verbNames.map((verb) => {
    const lowerCase = verb.toLowerCase();
    return (
      parseVerb(lowerCase) ??
      registerSynonyms.get(lowerCase) ??
      objectSynonyms.get(lowerCase) ??
      (isQueue ? queueSynonyms.get(lowerCase) : undefined) ??
      verb
    );
  });
  const isStore = normalized.some((verb) => ['get', 'put', 'create', 'update', 'delete'].includes(verb));
  for (const [index, verb] of normalized.entries())
    table.verbNames[index] = (isStore ? storeSynonyms.get(verb.toLowerCase()) : undefined) ?? verb;
}

/** Returns the family (register or store) that all verbs share, if there is one. `cas` fits either. */
export function commonFamily(verbs: readonly string[]): Family | undefined {
  const families = new Set(verbs.filter((name) => name !== 'cas').map(parseFamily));
  // Only `cas` was called.
  if (families.size === 0) return 'register';
  const [family] = families;
  return families.size === 1 ? family : undefined;
}

function parseFamily(name: string): Family | undefined {
  const verb = parseVerb(name);
  return verb === undefined ? undefined : getFamily(verb);
}
