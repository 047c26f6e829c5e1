import type { Key, NodeId } from '../ids.ts';
import type { LogEntry } from '../log-entry.ts';
import type { ProcessIdentity } from './identity-message.ts';

type HintOver = Extract<LogEntry, { readonly kind: 'hint-over' }>;

/** No record has this key. */
const NO_KEY = '' as Key;

/**
 * Encodes a log entry that records which process runs as a node. It is disguised as a `hint-over` entry with
 * an empty key, which version 0.1.0 ignores. That version would treat a new kind of entry as disk damage.
 */
export function toProcessEntry(node: NodeId, { incarnation, nonce }: ProcessIdentity): LogEntry {
  return {
    kind: 'hint-over',
    owner: node,
    key: NO_KEY,
    version: { counter: nonce, writer: node, incarnation },
  };
}

/** Decodes an entry made by `toProcessEntry`. Returns undefined for a real `hint-over` entry. */
export function fromProcessEntry({ key, version }: HintOver): ProcessIdentity | undefined {
  return key === NO_KEY ? { incarnation: version.incarnation, nonce: version.counter } : undefined;
}
