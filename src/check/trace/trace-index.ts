/**
 * The input to all checkers of simulated runs: a run's events, indexed by subject. It holds only "rare"
 * events, meaning everything except the high-volume packet, timer and disk-write events.
 */

import { must } from '../../base/lib/assert.ts';
import type { NodeId, RequestId } from '../../base/model/ids.ts';
import type { OperationResult } from '../../base/model/operation.ts';
import type { Tick } from '../../base/model/time.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { AnyNote } from '../../sim/trace/kinds.ts';
import { isProcessNote } from '../../sim/trace/process-note.ts';
import { removePositions } from './crash.ts';
import { LastOutput } from './last-output.ts';
import { chooseLastLines, quoteCauseInLog } from './process-failure.ts';

const DISK_ERROR = /\bE(?:IO|NOSPC)\b|no space left|input\/output error/i;

export type EventOf<Kind extends RareEvent['kind']> = Extract<RareEvent, { readonly kind: Kind }>;

export type DataEvent = EventOf<'surveyed' | `keys-${'requested' | 'replied'}`>;

/** An event with its 0-based position among all rare events. Positions also order events within a tick. */
export interface IndexedEvent<Event extends RareEvent = RareEvent> {
  readonly position: number;
  readonly event: Event;
}

/** An indexed `noted` event. A note is something a node reports about itself, for the trace only. */
export interface IndexedNote<Kind extends AnyNote['kind']> {
  readonly position: number;
  readonly event: EventOf<'noted'>;
  readonly note: Extract<AnyNote, { readonly kind: Kind }>;
}

/**
 * All events of one client request, in order. They are lists so that `checkOneOutcome` can find duplicates.
 * In a correct run none has more than one entry, so other checkers take the first.
 */
export interface RequestEvents {
  readonly id: RequestId;
  readonly requested: IndexedEvent<EventOf<'requested'>>[];
  readonly replied: IndexedEvent<EventOf<'replied'>>[];
  /** The client stopped waiting for a reply. */
  readonly gaveUp: IndexedEvent<EventOf<'gave-up'>>[];
}

/** A client's request to an external (Maelstrom) program, and its reply. */
export interface CallEvents {
  readonly called: IndexedEvent<EventOf<'called'>>;
  /** Undefined until the call returns or times out. */
  returned: IndexedEvent<EventOf<'returned'>> | undefined;
}

/** The end of a process by a bug, with its last lines. */
export interface Panic {
  /** When the process has last logged an error of its disk. */
  readonly diskErrorTick: number | undefined;
  readonly node: NodeId;
  readonly tick: number;
  readonly cause: readonly string[];
  readonly quote?: string;
  readonly output: readonly RareEvent[];
}

/** How many lines of a node's output are kept as evidence. */
const KEPT_LINES = 40;

/** Collects the rare events of one run through `add`. Checkers read the fields after the run. */
export class TraceIndex {
  /** Key-value requests by ID. */
  readonly requests = new Map<RequestId, RequestEvents>();
  /** Host and network events, plus the `member-joined` and `member-removed` notes. */
  readonly faultAndMemberEvents: IndexedEvent[] = [];
  readonly #diskErrorTicks = new Map<NodeId, number>();
  /** Final decisions reported by custom protocols. */
  readonly protocolDecisions: IndexedNote<'decided'>[] = [];
  /** Names of the `always` assertions that were reached and passed. */
  readonly passedAssertions = new Set<string>();
  /** The `always` assertions that failed. */
  readonly failedAssertions: IndexedNote<'claim-failed'>[] = [];
  /** The calls of services that are not simulated. */
  readonly unsimulatedCalls: IndexedNote<'not-simulated'>[] = [];
  /** Watches being opened and closed, and the changes they delivered. */
  readonly watches: IndexedEvent<EventOf<'watch-opened' | 'watch-told' | 'watch-closed'>>[] = [];
  readonly actions: IndexedNote<'action'>[] = [];
  readonly states: IndexedNote<'state'>[] = [];
  readonly hangs: IndexedNote<'hung'>[] = [];
  readonly untested: IndexedNote<'untested'>[] = [];
  /** The clients that have exited, each with its last lines of output. */
  readonly exits: (IndexedNote<'exited'> & { readonly output: readonly RareEvent[] })[] = [];
  readonly lastOutput = new LastOutput();
  readonly panics: Panic[] = [];
  /** The warnings on servers that have ended without a panic, and are restarted. */
  readonly deliberateExits: IndexedNote<'warned'>[] = [];
  /** When a process of each node has last ended. */
  readonly lastEnds = new Map<NodeId, number>();
  /** The errors of a workload on services: the last of each function, and all by their positions. */
  readonly lastErrors = new Map<string, string>();
  readonly errorsByPosition = new Map<number, string>();
  readonly diskFaults: IndexedEvent[] = [];
  /** Restarts that found corrupt entries on disk. */
  readonly corruptDisks: IndexedEvent<EventOf<'disk-damaged'>>[] = [];
  /** Calls to external programs by call number, in order. */
  readonly calls = new Map<number, CallEvents>();
  /** The first `healed` event, which marks the end of all faults. */
  healed: IndexedEvent<EventOf<'healed'>> | undefined;
  /** The marks of the phase in which the workload reads everything back. */
  recoveryBegan: IndexedEvent | undefined;
  readonly readPasses: IndexedEvent[] = [];
  recoveryEnded: IndexedEvent<EventOf<'recovery-ended'>> | undefined;
  /** The tick of the latest event. */
  lastTick = 0 as Tick;
  #nextPosition = 0;
  /** For a host that runs a duplicate of another node: that node, to which its notes are attributed. */
  readonly #originalNodes = new Map<NodeId, NodeId>();

  /** Adds the next event of the run. */
  add(event: RareEvent): void {
    const position = this.#nextPosition++;
    this.lastTick = event.tick;
    switch (event.kind) {
      case 'requested':
        this.findOrAddRequest(event.request).requested.push({ position, event });
        return;
      case 'replied':
        this.findOrAddRequest(event.request).replied.push({ position, event });
        return;
      case 'gave-up':
        this.findOrAddRequest(event.request).gaveUp.push({ position, event });
        return;
      case 'noted':
        this.addNote(position, this.#attributeToOriginal(event));
        return;
      case 'node-copied':
        this.#originalNodes.set(event.node, event.of);
        return;
      case 'called':
        this.calls.set(event.call, { called: { position, event }, returned: undefined });
        return;
      case 'returned': {
        const call = this.calls.get(event.call);
        if (call !== undefined) call.returned = { position, event };
        return;
      }
      case 'disk-damaged':
        // `rotten` counts corrupt entries, as opposed to entries that a crash left half-written.
        if (event.rotten > 0) this.corruptDisks.push({ position, event });
        return;
      case 'surveyed':
      case 'keys-requested':
      case 'keys-replied':
        this.addDataEvent?.(position, event);
        return;
      case 'watch-opened':
      case 'watch-told':
      case 'watch-closed':
        this.watches.push({ position, event });
        return;
      case 'recovery-began':
        this.recoveryBegan = { position, event };
        return;
      case 'read-pass-began':
        this.readPasses.push({ position, event });
        return;
      case 'recovery-ended':
        this.recoveryEnded = { position, event };
        return;
      case 'disk-changed':
        this.diskFaults.push({ position, event });
        return;
      case 'leader-changed':
      case 'act-skipped':
        return;
      default:
        if (event.kind === 'healed') this.healed ??= { position, event };
        // A crash ends the duplicate that the host ran, if any.
        if (event.kind === 'host-crashed') this.#originalNodes.delete(event.node);
        this.faultAndMemberEvents.push({ position, event });
    }
  }

  /** Puts another reading of a response in the place of its request's first reply. */
  replaceReply(event: EventOf<'replied'>): void {
    const { replied } = must(this.requests.get(event.request), 'request', event.request);
    replied[0] = { position: must(replied[0], 'a reply').position, event };
  }

  #attributeToOriginal(event: EventOf<'noted'>): EventOf<'noted'> {
    const node = this.#originalNodes.get(event.node);
    return node === undefined ? event : { ...event, node };
  }

  /** Lets the index of a key-value store keep its listings and final states. */
  protected addDataEvent?(position: number, event: DataEvent): void;

  protected addNote(position: number, event: EventOf<'noted'>): void {
    const { note } = event;
    if (note.kind === 'said' || isProcessNote(note)) this.lastOutput.add(event);
    if (
      this.diskFaults.length > 0 &&
      note.kind === 'said' &&
      DISK_ERROR.test(note.text) &&
      DISK_ERROR.test(removePositions(note.text))
    )
      this.#diskErrorTicks.set(event.node, event.tick);
    switch (note.kind) {
      case 'process-remark':
        if (note.failed === undefined) return;
        this.lastErrors.set(note.failed, note.text);
        this.errorsByPosition.set(position, note.text);
        return;
      case 'process-exited':
      case 'process-killed':
      case 'process-threw': {
        const { node, tick } = event;
        this.lastEnds.set(node, tick);
        if ('panic' in note)
          this.panics.push({
            node,
            tick,
            cause: note.panic,
            ...(note.kind === 'process-threw' && {
              quote: quoteCauseInLog(this.lastOutput.get(node) ?? []),
            }),
            diskErrorTick: this.#diskErrorTicks.get(node),
            output: chooseLastLines(this.lastOutput.get(node) ?? []),
          });
        this.#diskErrorTicks.delete(node);
        return;
      }
      case 'warned': {
        const panic = this.panics.findLast(({ node }) => node === event.node);
        const hasPanicked = panic !== undefined && panic.tick === this.lastEnds.get(event.node);
        if (note.cause === 'restart' && !hasPanicked) this.deliberateExits.push({ position, event, note });
        return;
      }
      case 'decided':
        this.protocolDecisions.push({ position, event, note });
        return;
      case 'not-simulated':
        this.unsimulatedCalls.push({ position, event, note });
        return;
      case 'action':
        this.actions.push({ position, event, note });
        return;
      case 'state':
        this.states.push({ position, event, note });
        return;
      case 'hung':
        this.hangs.push({ position, event, note });
        return;
      case 'untested':
        this.untested.push({ position, event, note });
        return;
      case 'exited':
        this.exits.push({
          position,
          event,
          note,
          output: this.lastOutput.get(event.node)?.slice(-KEPT_LINES) ?? [],
        });
        return;
      case 'claim-held':
        this.passedAssertions.add(note.claim);
        return;
      case 'claim-failed':
        this.failedAssertions.push({ position, event, note });
        return;
      case 'member-joined':
      case 'member-removed':
        this.faultAndMemberEvents.push({ position, event });
        return;
      default:
        return;
    }
  }

  protected findOrAddRequest(id: RequestId): RequestEvents {
    const knownRequest = this.requests.get(id);
    if (knownRequest !== undefined) return knownRequest;
    const request = this.createRequest(id);
    this.requests.set(id, request);
    return request;
  }

  protected createRequest(id: RequestId): RequestEvents {
    return { id, requested: [], replied: [], gaveUp: [] };
  }
}

/** Returns the events that the client saw, as evidence for a violation. */
export function listRequestAndReply({ requested, replied }: RequestEvents): readonly RareEvent[] {
  return [...requested, ...replied].map(({ event }) => event);
}

/** Returns true for a success, or a refusal such as `not-found`. */
export function isDefiniteAnswer(outcome: OperationResult): boolean {
  return outcome.kind === 'ok' || (outcome.kind === 'failed' && outcome.reason !== 'unavailable');
}

/** Returns the value of a read: null if the key was missing, undefined if the read gave no answer. */
export function getReadValue(outcome: OperationResult): string | null | undefined {
  if (outcome.kind === 'ok') return outcome.value;
  return outcome.kind === 'failed' && outcome.reason === 'not-found' ? null : undefined;
}
