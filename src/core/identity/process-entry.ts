import type { Key, NodeId } from '../ids.ts';
import type { LogEntry } from '../log-entry.ts';
import type { ProcessIdentity } from './identity-message.ts';

type HintOver = Extract<LogEntry, { readonly kind: 'hint-over' }>;

/** No record has this key. */
const NO_KEY = '' as Key;

/**
 * The log entry that says which process runs as a node. For compatibility it is stored as a `hint-over` entry with the
 * empty key. Version 0.1.0 ignores such an entry, so it can still read the folder; it would treat a new kind of entry
 * as damage.
 */
export function toProcessEntry(node: NodeId, { incarnation, nonce }: ProcessIdentity): LogEntry {
  return {
    kind: 'hint-over',
    owner: node,
    key: NO_KEY,
    version: { counter: nonce, writer: node, incarnation },
  };
}

/** @returns undefined if the entry is really the end of a hint */
export function fromProcessEntry({ key, version }: HintOver): ProcessIdentity | undefined {
  return key === NO_KEY ? { incarnation: version.incarnation, nonce: version.counter } : undefined;
}
