import type { Key, NodeId } from './ids.ts';
import { isUnderPrefix } from './reserved-keys.ts';
import type { Version } from './version.ts';

/** The keys that a watch covers: all keys that start with `prefix`. */
export interface Selection {
  readonly prefix: string;
  /** If set, only the key that equals `prefix`. */
  readonly isSingleKey?: true;
}

/**
 * A resume point for a watch: how far each member's changes have been reported. Each member numbers its own
 * changes, starting over at every boot (incarnation).
 */
export type WatchPosition = readonly MemberPosition[];

interface MemberPosition extends ChangeCursor {
  readonly member: NodeId;
}

/** A position in one member's change log. `incarnation` is 0 if nothing has been received from the member. */
export interface ChangeCursor {
  readonly incarnation: number;
  /** The number of the last change covered. */
  readonly upTo: number;
}

/** An event that a watch sends to its client. */
export type WatchEvent =
  /** A key has changed, and a quorum of its replicas stores this version. */
  | {
      readonly kind: 'changed';
      readonly key: Key;
      /** null if the key was deleted. */
      readonly value: string | null;
      /** Undefined if the quorum has no record of the key, not even a tombstone. */
      readonly version: Version | undefined;
    }
  /** All changes up to `position` have been reported. A later watch can resume from there. Every watch sends one after its existing values. */
  | { readonly kind: 'reached'; readonly position: WatchPosition };

export function isSelected(key: Key, { prefix, isSingleKey }: Selection): boolean {
  return isSingleKey === true ? key === prefix : isUnderPrefix(key, prefix);
}
