import type { LogEntry } from '../core/log-entry.ts';
import type { Message } from '../core/message.ts';
import type { Note } from '../core/note.ts';

/** A message between nodes of a custom protocol: any JSON. The kind `guest` is part of the released trace format. */
interface CustomMessage {
  readonly kind: 'guest';
  readonly text: string;
  readonly inEpoch?: never;
}

/** Notes that a custom protocol adds to the trace: human-readable text, decisions as JSON, and results of assertions. */
type CustomNote =
  | { readonly kind: 'said'; readonly text: string }
  | { readonly kind: 'decided'; readonly matter: string; readonly outcome: string }
  /** An assertion by `always` was true. Each incarnation records it once. */
  | { readonly kind: 'claim-held'; readonly claim: string }
  /** An assertion by `always` was false. `place` is its position in the code. */
  | { readonly kind: 'claim-failed'; readonly claim: string; readonly place: string };

/** An entry that a custom protocol stores on disk, as JSON. */
interface CustomLogEntry {
  readonly kind: 'guest';
  readonly text: string;
}

/** Messages of simulated nodes: of the store or of a custom protocol. */
export type AnyMessage = Message | CustomMessage;
export type AnyNote = Note | CustomNote;
export type AnyLogEntry = LogEntry | CustomLogEntry;
