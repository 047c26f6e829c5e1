import { flag, oneOf, text, trueIfPresent, uint } from '../../base/codec/basic.ts';
import { optional } from '../../base/codec/compound.ts';
import type { VariantTable } from '../../base/codec/table.ts';
import { hashText } from '../../base/lib/hash.ts';
import type { Timer } from '../../base/lib/numbers.ts';
import { node } from './fields/ids.ts';
import { formatAction } from './format/action.ts';
import { nodeName } from './format/name.ts';
import { formatState } from './format/state.ts';
import type { AnyMessage, AnyNote, CommonNote, CustomMessage } from './kinds.ts';
import { PROCESS_NOTES } from './process-note.ts';

/** How the open kinds of `kinds.ts` and the IDs of timers are hashed, and written as text and as JSON. */
export interface TraceFormat {
  /** Returns a 32-bit hash, for the run's digest. */
  readonly hashMessage: (message: AnyMessage) => number;
  readonly formatMessage: (message: AnyMessage) => string;
  /** Returns the size of a packet in bytes. It is computed on each call, so a run that does not ask pays nothing. */
  readonly measureMessage: (message: AnyMessage) => number;
  /** Returns the form in `trace.ndjson`. */
  readonly messageToJson: (message: AnyMessage) => unknown;
  readonly hashNote: (note: AnyNote) => number;
  /** Returns text that is written to follow the node's name. */
  readonly formatNote: (note: AnyNote) => string;
  readonly noteToJson: (note: AnyNote) => unknown;
  /** Whether a run may have millions of such notes. Like packets, they are not passed on as rare events. */
  readonly isFrequentNote: (note: AnyNote) => boolean;
  /** These two decode the ID of a timer that has no name. */
  readonly getTimerPurpose: (timer: Timer) => string | undefined;
  readonly getTimerInstance: (timer: Timer) => number;
}

/** An arbitrary hash seed. */
const CUSTOM_MESSAGE_SEED = 90;

export function hashCustomMessage(message: CustomMessage): number {
  return hashText(message.text, CUSTOM_MESSAGE_SEED);
}

export function customMessageToJson(message: CustomMessage): unknown {
  return { kind: message.kind, body: JSON.parse(message.text) };
}

/** The code, fields and text of the notes that any system may record. A code seeds the note's hash. */
export const COMMON_NOTES: VariantTable<CommonNote> = {
  'member-joined': {
    code: 0x13,
    fields: { member: node },
    format: ({ member }) => `${nodeName(member)} has joined`,
  },
  'member-removed': {
    code: 0x16,
    fields: { member: node },
    format: ({ member }) => `${nodeName(member)} is removed`,
  },
  ...PROCESS_NOTES,
  said: { code: 0x60, fields: { text }, format: (note) => note.text },
  logged: { code: 0x5f, fields: { line: text }, format: ({ line }) => `logs ${line}` },
  printed: {
    code: 0x5e,
    // The text may have pointers, which differ from run to run.
    fields: { text: { ...text, digest: (hash) => hash } },
    format: (note) => note.text.replaceAll('\n', ' ⏎ '),
  },
  decided: {
    code: 0x61,
    // The outcome is stored as JSON text, and appears in the trace as the value itself.
    fields: { matter: text, outcome: { ...text, toJson: JSON.parse } },
    format: ({ matter, outcome }) => `decides ${matter}: ${outcome}`,
  },
  'not-simulated': {
    code: 0x70,
    fields: { text, isLenient: optional(trueIfPresent), isLimit: optional(trueIfPresent) },
    format: (note) => note.text,
  },
  warned: {
    code: 0x71,
    fields: { text, cause: optional(oneOf(['no-peer', 'restart', 'fallback'])) },
    format: (note) => `warning: ${note.text}`,
  },
  action: {
    code: 0x6e,
    fields: {
      name: text,
      phase: oneOf(['began', 'succeeded', 'failed', 'skipped']),
      reason: optional(text),
      membership: optional(oneOf(['member', 'unknown', 'left'])),
    },
    format: (note) => formatAction(note),
  },
  state: {
    code: 0x6b,
    fields: {
      outcome: oneOf(['steady', 'changing', 'failed']),
      text,
      hash: uint,
      isReordered: optional(trueIfPresent),
    },
    format: (note) => formatState(note),
  },
  preempted: {
    code: 0x6c,
    fields: { ms: uint, place: text, thread: optional(uint), isAtFile: flag },
    format: ({ ms, place }) => `stalls a thread for ${ms} ms ${place}`,
  },
  withheld: {
    code: 0x6d,
    fields: { ms: uint, what: text },
    format: ({ ms, what }) => `waits ${ms} ms for packets ${what}`,
  },
  'fault-hit': { code: 0x76, fields: { text }, format: (note) => `fault: ${note.text}` },
  hung: { code: 0x77, fields: { what: text, text }, format: (note) => `hang: ${note.text}` },
  untested: {
    code: 0x78,
    fields: { text, cause: optional(oneOf(['endless-fault'])) },
    format: (note) => `not tested: ${note.text}`,
  },
  ready: { code: 0x72, fields: {}, format: () => 'is ready' },
  'set-up-ended': { code: 0x75, fields: {}, format: () => 'completes the set-up' },
  exited: { code: 0x73, fields: { status: uint }, format: ({ status }) => `exits with code ${status}` },
  'goal-declared': { code: 0x74, fields: { goal: text }, format: ({ goal }) => `declares ${goal}` },
  'claim-held': { code: 0x63, fields: { claim: text }, format: ({ claim }) => `assertion '${claim}' holds` },
  'claim-failed': {
    code: 0x62,
    fields: { claim: text, place: text },
    format: ({ claim, place }) => `assertion '${claim}' fails (${place})`,
  },
};

export function isCommonNote(note: AnyNote): note is CommonNote {
  return Object.hasOwn(COMMON_NOTES, note.kind);
}
