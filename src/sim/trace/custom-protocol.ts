import type { LogEntry } from '../../store/node/log-entry.ts';
import type { Message } from '../../store/node/message.ts';
import type { Note } from '../../store/node/note.ts';

/**
 * A message of a custom protocol (user code that runs instead of the store). `text` is arbitrary JSON. The
 * kind name `guest` is part of the released trace format.
 */
interface CustomMessage {
  readonly kind: 'guest';
  readonly text: string;
  /** Custom protocols have no epochs. Declared so that `inEpoch` can be read from any `AnyMessage`. */
  readonly inEpoch?: never;
}

/** What a custom protocol can add to the trace: free text, decisions and assertion results. */
type CustomNote =
  | { readonly kind: 'said'; readonly text: string }
  /** The node has decided a question, such as who leads. A checker requires all nodes to agree. */
  | { readonly kind: 'decided'; readonly matter: string; readonly outcome: string }
  /** An `always` assertion passed; `claim` is its message. Recorded once per assertion and boot. */
  | { readonly kind: 'claim-held'; readonly claim: string }
  /** An `always` assertion failed. `place` is its source position. */
  | { readonly kind: 'claim-failed'; readonly claim: string; readonly place: string };

/** An entry that a custom protocol writes to disk, as JSON. */
interface CustomLogEntry {
  readonly kind: 'guest';
  readonly text: string;
}

// The simulator and the trace handle both the built-in store and custom protocols through these unions.

export type AnyMessage = Message | CustomMessage;
export type AnyNote = Note | CustomNote;
export type AnyLogEntry = LogEntry | CustomLogEntry;
