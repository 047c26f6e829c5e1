import type { Note } from '../../core/note.ts';
import type { Operation } from '../../core/operation.ts';
import type { AnyNote } from '../custom-protocol.ts';
import type { RareEvent } from '../event.ts';
import { LineBuffer } from '../line-buffer.ts';
import { formatAddress, formatLogLine, MAX_DETAILED_GROUP } from './log-line.ts';
import { HEADER } from './read-log.ts';

const INTRODUCER = 1;

type Requested = Extract<RareEvent, { kind: 'requested' }>;
type OperationNote = Extract<Note, { kind: 'operation-judged' | 'operation-decided' }>;

/**
 * Writes `dbg.log`: a line `131`, then a line ` ADDRESS [TICK] TEXT` for each event that this log has. Pass it every
 * rare event of a run in order, then call `end`. Above 1 000 nodes only joins at the introducer are logged.
 */
export class DbgLog {
  readonly #lines: LineBuffer;
  #hostCount = 0;

  constructor(emit: (chunk: string) => void) {
    this.#lines = new LineBuffer(emit);
    this.#lines.add(HEADER);
  }

  add(event: RareEvent): void {
    switch (event.kind) {
      case 'host-created':
        this.#hostCount += 1;
        // The program of the university course logs each host twice: for its membership node (MP1) and for its
        // store (MP2).
        this.#log(event, 'APP');
        return this.#log(event, 'APP MP2');
      case 'host-crashed':
        return this.#log(event, `Node failed at time=${event.tick}`);
      case 'noted':
        if (event.note.kind === 'member-joined' && !this.#logsJoinsOf(event.node)) return;
        return this.#log(event, formatNote(event.note, event.tick));
      case 'requested':
        return this.#log(event, formatRequest(event));
      default:
        // The classic log has no line for any other event.
        return;
    }
  }

  /** Emits the last chunk. */
  end(): void {
    this.#lines.flush();
  }

  #logsJoinsOf(observer: number): boolean {
    return this.#hostCount <= MAX_DETAILED_GROUP || observer === INTRODUCER;
  }

  #log(event: { readonly node: number; readonly tick: number }, text: string | undefined): void {
    if (text !== undefined) this.#lines.add(formatLogLine(event.node, event.tick, text));
  }
}

/** @returns undefined for a note that the classic log does not have */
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
    case 'said':
      return note.text;
    case 'decided':
      return `decides ${note.matter}: ${note.outcome}`;
    case 'operation-judged':
      return `server: ${formatResult(note, tick)}`;
    case 'operation-decided':
      return `coordinator: ${formatResult(note, tick)}`;
    default:
      return undefined;
  }
}

function formatRequest({ operation, expected, tick }: Requested): string {
  const value = getWrittenValue(operation) ?? expected;
  const valueText = value === null ? '' : ` VALUE: ${value}`;
  return `${operation.kind.toUpperCase()} OPERATION KEY: ${operation.key}${valueText} at time: ${tick}`;
}

function getWrittenValue(operation: Operation): string | null {
  return operation.kind === 'create' || operation.kind === 'update' ? operation.value : null;
}

/** The lines of deletes and of failed reads have no value. */
function formatResult({ verb, success, request, key, value }: OperationNote, tick: number): string {
  const hasNoValue = value === null || verb === 'delete' || (verb === 'read' && !success);
  const result = success ? 'success' : 'fail';
  return `${verb} ${result} at time ${tick}, transID=${request}, key=${key}${hasNoValue ? '' : `, value=${value}`}`;
}
