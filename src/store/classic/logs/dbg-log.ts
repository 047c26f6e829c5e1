import type { Operation } from '../../../base/model/operation.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import type { AnyNote } from '../../../sim/trace/kinds.ts';
import { LineBuffer } from '../../../sim/trace/line-buffer.ts';
import { formatLogLine as formatProcessLine } from '../../../sim/trace/process-note.ts';
import type { Note } from '../../node/note.ts';
import { formatAddress, formatLogLine, MAX_DETAILED_GROUP } from './log-line.ts';
import { HEADER } from './read-log.ts';

const INTRODUCER = 1;

type RequestedEvent = Extract<RareEvent, { kind: 'requested' }>;
type OperationNote = Extract<Note, { kind: 'operation-judged' | 'operation-decided' }>;

/**
 * Writes `dbg.log` in the format of the university course that the classic testcases come from: the header
 * line `131`, then one ` ADDRESS [TICK] TEXT` line per logged event. Call `add` for each event of the run in
 * order, then `end`. In clusters above `MAX_DETAILED_GROUP` nodes, only the introducer logs joins.
 */
export class DbgLog {
  readonly #lines: LineBuffer;
  /** A solution of the course writes the lines of its nodes itself. */
  readonly #isVerbatim: boolean;
  #hostCount = 0;

  constructor(emit: (chunk: string) => void, scenario?: Pick<Scenario, 'protocol'>) {
    this.#isVerbatim = scenario?.protocol?.ownNode?.isSolution === true;
    this.#lines = new LineBuffer(emit);
    this.#lines.add(HEADER);
  }

  add(event: RareEvent): void {
    switch (event.kind) {
      case 'host-created':
        this.#hostCount += 1;
        // The course program logs each host twice: once for membership (MP1) and once for the store (MP2).
        this.#log(event, 'APP');
        return this.#log(event, 'APP MP2');
      case 'host-crashed':
        return this.#log(event, `Node failed at time=${event.tick}`);
      case 'noted':
        if (event.note.kind === 'logged') return this.#lines.add(` ${event.note.line}`);
        if (this.#isVerbatim) return;
        if (event.note.kind === 'member-joined' && !this.#shouldLogJoinsAt(event.node)) return;
        return this.#log(event, formatNote(event.note, event.tick));
      case 'requested':
        return this.#log(event, formatRequest(event));
      default:
        // The classic log has no line for any other event.
        return;
    }
  }

  /** Flushes the remaining output. */
  end(): void {
    this.#lines.flush();
  }

  #shouldLogJoinsAt(observer: number): boolean {
    return this.#hostCount <= MAX_DETAILED_GROUP || observer === INTRODUCER;
  }

  #log(event: { readonly node: number; readonly tick: number }, text: string | undefined): void {
    if (text !== undefined) this.#lines.add(formatLogLine(event.node, event.tick, text));
  }
}

/** Formats a note (an event that a node reports about itself). Returns undefined if the classic log omits it. */
function formatNote(note: AnyNote, tick: number): string | undefined {
  switch (note.kind) {
    case 'group-started':
      return 'Starting up group...';
    case 'join-requested':
      return 'Trying to join...';
    case 'member-joined':
      return `Node ${formatAddress(note.member)} joined at time ${tick}`;
    case 'member-removed':
      return `Node ${formatAddress(note.member)} removed at time ${tick}`;
    case 'decided':
      return `decides ${note.matter}: ${note.outcome}`;
    case 'operation-judged':
      return `server: ${formatResult(note, tick)}`;
    case 'operation-decided':
      return `coordinator: ${formatResult(note, tick)}`;
    default:
      return formatProcessLine(note);
  }
}

function formatRequest({ operation, expected, tick }: RequestedEvent): string {
  const value = getWrittenValue(operation) ?? expected;
  const valueText = value === null ? '' : ` VALUE: ${value}`;
  return `${operation.kind.toUpperCase()} OPERATION KEY: ${operation.key}${valueText} at time: ${tick}`;
}

function getWrittenValue(operation: Operation): string | null {
  return operation.kind === 'create' || operation.kind === 'update' ? operation.value : null;
}

/** Formats the result of an operation. Deletes and failed reads are logged without a value. */
function formatResult({ verb, success, request, key, value }: OperationNote, tick: number): string {
  const hasNoValue = value === null || verb === 'delete' || (verb === 'read' && !success);
  const valueText = hasNoValue ? '' : `, value=${value}`;
  const result = success ? 'success' : 'fail';
  return `${verb} ${result} at time ${tick}, transID=${request}, key=${key}${valueText}`;
}
