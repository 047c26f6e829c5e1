/**
 * The messages, notes and log entries that the simulator carries without looking inside. Each of the three
 * unions is open: a system with kinds of its own adds a member to the interface with `declare module`, and
 * supplies a `TraceFormat` for them.
 */
import type { Key, NodeId } from '../../base/model/ids.ts';

/**
 * A message of a user's system. `text` is arbitrary JSON. The kind name `guest` is part of the released trace
 * format.
 */
export interface CustomMessage {
  readonly kind: 'guest';
  readonly text: string;
  /** Custom protocols have no epochs. Declared so that `inEpoch` can be read from any `AnyMessage`. */
  readonly inEpoch?: never;
}

/** What happens to a user's process. */
export type ProcessNote =
  | { readonly kind: 'signal-received'; readonly signal: string }
  /** A service has exited by itself. For a client, see `exited`. */
  | { readonly kind: 'process-exited'; readonly status: number }
  | { readonly kind: 'process-killed'; readonly signal: string; readonly panic?: readonly string[] }
  /** An error has ended the process, and the scenario allows for that. `panic` has the cause, if that is a bug. */
  | { readonly kind: 'process-threw'; readonly message: string; readonly panic?: readonly string[] }
  /** The process had ended by itself, and the run starts it again as a supervisor would. */
  | { readonly kind: 'process-restarted' }
  /** The user's code starts to wait at this source position. */
  | { readonly kind: 'process-waits'; readonly place: string }
  /** Anything else that is only there to be read, such as a refused system call. `failed` names a function of a workload. */
  | { readonly kind: 'process-remark'; readonly text: string; readonly failed?: string }
  /** The process has reached a `sometimes` assertion. */
  | { readonly kind: 'goal-reached'; readonly goal: string };

/** What a busy machine does to this host. A simulated Node has no `thread`, and a log counts as a file. */
export type DelayNote =
  | {
      readonly kind: 'preempted';
      readonly ms: number;
      readonly place: string;
      readonly thread?: number;
      readonly isAtFile: boolean;
    }
  | { readonly kind: 'withheld'; readonly ms: number; readonly what: string };

/** `unknown`: a join or a leave is under way, or has failed, and so may have taken effect. */
export type Membership = 'member' | 'unknown' | 'left';

/** What the `state` command of a host has printed last. `changing`: it had printed something else the time before. */
export interface StateNote {
  readonly kind: 'state';
  readonly outcome: 'steady' | 'changing' | 'failed';
  /** A short part of the output, or why the command has failed. */
  readonly text: string;
  /** The hash of the whole output. */
  readonly hash: number;
  /** Set if the outputs of the service differ only in the order of their lines. */
  readonly isReordered?: true;
}

/** What any system can add to the trace: free text, members, decisions and assertion results. */
export type CommonNote =
  | ProcessNote
  | DelayNote
  | StateNote
  /** A line that the user's code has printed. */
  | { readonly kind: 'said'; readonly text: string }
  /** A whole line of `dbg.log`, from a solution of the course. */
  | { readonly kind: 'logged'; readonly line: string }
  /** Lines that such a solution has printed. No check reads them. */
  | { readonly kind: 'printed'; readonly text: string }
  | { readonly kind: 'member-joined'; readonly member: NodeId }
  | { readonly kind: 'member-removed'; readonly member: NodeId }
  /** The node has decided a question, such as who leads. A checker requires all nodes to agree. */
  | { readonly kind: 'decided'; readonly matter: string; readonly outcome: string }
  /**
   * A program has made a call that is not simulated. `text` names it, and says what to do. `isLenient`: what happened
   * instead is possible too, so a failure stands. `isLimit`: Orrery has ended a process at `limits.cpuSeconds`.
   */
  | {
      readonly kind: 'not-simulated';
      readonly text: string;
      readonly isLenient?: true;
      readonly isLimit?: true;
    }
  /**
   * Something that the user should know, although it changes no verdict. `no-peer`: the host reached nobody.
   * `restart`: its process has ended by itself, and is started again. `fallback`: a feature of ext4 was refused.
   */
  | { readonly kind: 'warned'; readonly text: string; readonly cause?: 'no-peer' | 'restart' | 'fallback' }
  /** An operator's action on this host. `membership` is set if it changes that. */
  | {
      readonly kind: 'action';
      readonly name: string;
      readonly phase: 'began' | 'succeeded' | 'failed' | 'skipped';
      /** A success has one only if its `stopped` command has changed no file. */
      readonly reason?: string;
      readonly membership?: Membership;
    }
  /** An aimed fault has taken effect. */
  | { readonly kind: 'fault-hit'; readonly text: string }
  /** A request, promise or client never finishes. `what` is the same for hangs that are alike. */
  | { readonly kind: 'hung'; readonly what: string; readonly text: string }
  /** The run has not tested something that its scenario asks for. */
  | { readonly kind: 'untested'; readonly text: string; readonly cause?: 'endless-fault' }
  /** A host that others wait for has passed its check. */
  | { readonly kind: 'ready' }
  /** All services are ready and the set-up clients have ended. The host that came last records it. */
  | { readonly kind: 'set-up-ended' }
  /** A client has exited. Its status is its verdict. */
  | { readonly kind: 'exited'; readonly status: number }
  /** A program has announced a `sometimes` assertion, which some run should reach. */
  | { readonly kind: 'goal-declared'; readonly goal: string }
  /** An `always` assertion passed; `claim` is its message. Recorded once per assertion and boot. */
  | { readonly kind: 'claim-held'; readonly claim: string }
  /** An `always` assertion failed. `place` is its source position. */
  | { readonly kind: 'claim-failed'; readonly claim: string; readonly place: string };

export interface MessageKinds {
  readonly custom: CustomMessage;
}

export interface NoteKinds {
  readonly common: CommonNote;
}

export interface LogEntryKinds {
  /** An entry that a user's system writes to disk, as JSON. */
  readonly custom: { readonly kind: 'guest'; readonly text: string };
  /** What a disk returns in place of a corrupted entry. */
  readonly lost: { readonly kind: 'lost'; readonly key: Key | undefined };
}

export type AnyMessage = MessageKinds[keyof MessageKinds];
export type AnyNote = NoteKinds[keyof NoteKinds];
export type AnyLogEntry = LogEntryKinds[keyof LogEntryKinds];
