/**
 * `/kv/a` and the transaction key `a` are unrelated, which users overlook. If a request finds a name missing that this
 * node holds in the other key space, its response gets a warning. Only this node's own records are looked at, so
 * nothing waits, and the absence of a warning proves nothing.
 */
import { key as toKey } from '../../base/model/ids.ts';
import { isExpired } from '../../base/model/record.ts';
import { RESERVED_PREFIX } from '../../base/model/reserved-keys.ts';
import type { Tick } from '../../base/model/time.ts';
import type { Node } from '../../store/node/node.ts';
import { applyDecision, isTransient, KEY_CELLS, parseCell } from '../../store/node/transactions/cell.ts';

export const WARNING_HEADER = 'orrery-warning';
const MAX_NAME_CHARACTERS = 64;

/** Adds a warning to the response, unless it has one, or its headers are sent. Undefined adds none. */
export type Warn = (warning: string | undefined) => void;

/** The part of `LiveNode` that is read. */
interface HoldingNode {
  readonly core: Node | undefined;
  readonly now: Tick;
}

export class KeySpaces {
  readonly #node: HoldingNode;

  constructor(node: HoldingNode) {
    this.#node = node;
  }

  /** Returns the warning for an ordinary key that is missing, if one is due. */
  explainMissingKey(key: string): string | undefined {
    if (!this.#hasTransactionKey(key)) return undefined;
    const name = formatName(key);
    return `the ordinary key /kv/${name} was missing, but the transaction key /txn/kv/${name} exists: they are separate, and only transactions and /txn/kv see that one`;
  }

  /** Returns the warning for the first of these missing transaction keys for which one is due. */
  explainMissingTransactionKeys(keys: readonly string[]): string | undefined {
    const key = keys.find((candidate) => this.#getValue(candidate) !== null);
    if (key === undefined) return undefined;
    const name = formatName(key);
    return `the transaction key /txn/kv/${name} was missing, but the ordinary key /kv/${name} exists: they are separate, and transactions do not see that one`;
  }

  /** False also if this node is no replica of the key, and so cannot tell. */
  lacksTransactionKey(key: string): boolean {
    const { core } = this.#node;
    return core?.getReplicas(toCellKey(key)).includes(core.id) === true && !this.#hasTransactionKey(key);
  }

  #hasTransactionKey(key: string): boolean {
    const text = this.#getValue(toCellKey(key));
    if (text === null || !isTransient(text)) return text !== null;
    // A transaction responds before its intents are replaced.
    return applyDecision(parseCell(key, text).cell, 'commit').content !== undefined;
  }

  #getValue(key: string): string | null {
    const { core } = this.#node;
    const record = core?.getRecord(toKey(key));
    if (core === undefined || record === undefined) return null;
    return isExpired(record, core.wallClock.readUnconfirmed(this.#node.now)) ? null : record.value;
  }
}

/** A proxy refuses a response with long headers. A character takes at most twelve bytes here. */
function formatName(key: string): string {
  const characters = [...key];
  const name = encodeURIComponent(characters.slice(0, MAX_NAME_CHARACTERS).join(''));
  return characters.length > MAX_NAME_CHARACTERS ? `${name}...` : name;
}

/** Not `toReservedKey`, whose cache would be filled with names that are not used again. */
const toCellKey = (key: string) => toKey(RESERVED_PREFIX + KEY_CELLS + key);
