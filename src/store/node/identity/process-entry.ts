import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { LogEntry } from '../log-entry.ts';
import type { ProcessIdentity } from './identity-message.ts';

type HintRemovalEntry = Extract<LogEntry, { readonly kind: 'hint-over' }>;

/** No record has this key. */
const NO_KEY = '' as Key;

/**
 * Encodes a log entry that records which process runs as a node. `Claim` and `Registrar` write it, so that
 * after a restart they can still tell a process's successor from a copy of its disk.
 *
 * It is disguised as the removal of a hint (`hint-over`) with an empty key, which version 0.1.0 ignores. That
 * version would treat a new kind of entry as disk damage.
 */
export function toProcessEntry(node: NodeId, { incarnation, nonce }: ProcessIdentity): LogEntry {
  const version = { counter: nonce, writer: node, incarnation };
  return { kind: 'hint-over', owner: node, key: NO_KEY, version };
}

/** Decodes an entry made by `toProcessEntry`. Returns undefined for a real `hint-over` entry. */
export function fromProcessEntry({ key, version }: HintRemovalEntry): ProcessIdentity | undefined {
  return key === NO_KEY ? { incarnation: version.incarnation, nonce: version.counter } : undefined;
}
