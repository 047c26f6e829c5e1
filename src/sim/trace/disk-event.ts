/** What happens to the files of services. Like socket events, these are no part of the trace or its digest. */
import { formatCount } from '../../base/lib/words.ts';

/** `change` numbers the changes of one boot, and `file` identifies a file within one boot, whatever its path. */
export type DiskEvent = { readonly tick: number; readonly host: number } & DiskFact;

export type DiskFact =
  | ({
      readonly change: number;
      readonly file: number | string;
      readonly path: string;
      /** The lines that have made the change, if a simulated Node tracks them. */
      readonly stack?: readonly string[] | undefined;
    } & (
      | {
          readonly kind: 'write';
          readonly offset: number;
          /** One Latin-1 character per byte. */
          readonly bytes: string;
          readonly isShort?: boolean | undefined;
          /** Set for a write through a mapping, which was made at some time up to this one. */
          readonly isMapped?: boolean | undefined;
          readonly oldSize?: number | undefined;
        }
      | { readonly kind: 'resize'; readonly size: number }
      /** `path` is the new name. */
      | { readonly kind: 'rename'; readonly oldPath?: string | undefined }
      | { readonly kind: 'unlink' }
      | { readonly kind: 'create' }
    ))
  /** The program asks for a sync of these changes. The kernel also writes changes back without one. */
  | { readonly kind: 'sync'; readonly changes: readonly number[] }
  | { readonly kind: 'durable'; readonly changes: readonly number[] }
  | {
      readonly kind: 'power-failure';
      readonly dropped: readonly DroppedFile[];
      /** The changes of names and sizes that are lost, in order. */
      readonly undone: readonly number[];
      /** The parts of unsynced writes that have reached the disk nonetheless. */
      readonly kept: readonly { readonly change: number; readonly offset: number; readonly length: number }[];
    };

/** What a power failure has taken from one file. */
export interface DroppedFile {
  readonly path: string;
  /** Bytes that were written several times count once. */
  readonly byteCount: number;
  /** The last change of its name or size, if that is undone. */
  readonly undone: keyof typeof UNDONE_WORDS | undefined;
  /** The position of that change among all that the host has undone, from 1. */
  readonly undoneRank?: number | undefined;
  readonly cause?: LossCause | undefined;
}

/** The losses that a reader may take for a fault of the model. */
const LOSS_CAUSES = {
  zeros: 'keeps a new size with zeros at its end, as observed on ext4 after an unsynced append',
  hole: 'has zeros before a later append that survived, as observed on ext4 and XFS only when the last page was forced out first',
  replacing:
    'replaced another file before it was synced, so the loss depends on the file system: in one measurement ext4 kept the new contents, and XFS and Btrfs left an empty file',
  'outside-range':
    'was synced only in another range, which leaves the rest unsynced, as observed on ext4 and XFS',
  'data-only': 'had only its data synced, which leaves a change of its name unsynced, as observed on ext4',
  'failed-sync': 'had a sync that failed, and Linux does not retry such writes',
  evicted:
    'had a sync that failed and a later one of the same page, so Linux loses these bytes only if it has evicted that page in between',
} as const;
export type LossCause = keyof typeof LOSS_CAUSES;

/** Returns a clause to append, or an empty string for an ordinary loss. */
export function formatLossCause({ path, cause }: DroppedFile): string {
  return cause === undefined ? '' : `; ${path} ${LOSS_CAUSES[cause]}`;
}

/** An experiment: at one power failure, these files are kept as if they had just been synced. */
export interface Rescue {
  readonly tick: number;
  readonly files: readonly { readonly host: number; readonly path: string }[];
  /** Whether only the changes of their names and sizes are kept, and none of their writes. */
  readonly isOfNames: boolean;
}

export interface DiskObserver {
  record(event: DiskEvent): void;
  readonly rescue?: Rescue | undefined;
  /** While this is false, it only hears of power failures, and so costs nothing. */
  readonly followsChanges: boolean;
  /** Whether it hears of a write through a mapping twice: soon after it, and when the disk model finds it. */
  readonly readsMappings?: boolean;
  /** Called when a full disk refuses all or part of a write, and when a sync fails. */
  readonly onRefusal?: ((refusal: Refusal) => void) | undefined;
}

/** `file` is as in a `DiskEvent`, and absent for one that could not be created. */
export interface Refusal {
  readonly host: number;
  readonly file?: number | string | undefined;
}

/** The `change` of such an early report. */
export const UNLOGGED_CHANGE = -1;

const UNDONE_WORDS = {
  create: 'the creation of',
  link: 'the creation of',
  unlink: 'the removal of',
  rename: 'the unsynced rename to',
  resize: 'the new size of',
  attributes: 'the new attributes of',
} as const;

/** Formats a loss such as `4 kB of data/log`. */
export function formatDroppedFile({ path, byteCount, undone }: DroppedFile): string {
  const size = formatByteCount(byteCount);
  if (undone === undefined || (undone === 'resize' && byteCount > 0)) return `${size} of ${path}`;
  return `${UNDONE_WORDS[undone]} ${path}${byteCount > 0 ? ` (${size})` : ''}`;
}

export function formatByteCount(count: number): string {
  return count < 1000 ? formatCount(count, 'byte') : `${Math.round(count / 1000)} kB`;
}

/** Whether an append looks like a message for people, which has the time of day near its start. */
export function isLogMessage(path: string, start: string): boolean {
  return /log/i.test(path) && /\d:\d\d:\d\d/.test(start.slice(0, 63));
}

/** Every JVM keeps its counters in such a file, which holds nothing of the program. */
export function isRuntimeFile(path: string): boolean {
  return /^\/?tmp\/hsperfdata_/.test(path);
}

/** A disk event, with the index of the latest event of the trace before it. */
export type PlacedDiskEvent = DiskEvent & { readonly tick: number; readonly eventIndex: number };
