import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';
import type { NodeId } from '../../core/ids.ts';
import type { Input } from '../../core/input.ts';
import type { LogEntry } from '../../core/log-entry.ts';
import type { Owner } from '../../core/ownership/epoch.ts';
import type { RingChangeRequest } from '../../core/ownership/ring-change-request.ts';
import type { Settings } from '../../core/settings.ts';
import type { Tick } from '../../core/time.ts';
import { list } from '../../trace/fields/compound.ts';
import { node, tick } from '../../trace/fields/ids.ts';
import { logEntryField } from '../../trace/log-entry.ts';
import { messageField } from '../../trace/message.ts';
import { Reader } from '../codec/reader.ts';
import { Writer } from '../codec/writer.ts';
import { ServeError } from '../serve-error.ts';

/** Incremented with each change of the format. */
const FORMAT_VERSION = 3;
const MAGIC = 'orrery flight record';

/** Length of the number in front of each frame, which is the frame's length. */
const LENGTH_BYTES = 4;

/** Kinds of frames, in their first byte. */
const HEAD = 0;
const ENTRIES = 1;
const RECEIVED = 2;
const OTHER_INPUT = 3;
const DIGEST = 4;

const entriesField = list(logEntryField);

/**
 * The initial state of one incarnation of a node. Together with the recovered log and all inputs it reproduces
 * the node.
 */
export interface FlightHead {
  readonly id: NodeId;
  readonly incarnation: number;
  /** Random name of the process; missing in records of older versions. */
  readonly name?: number;
  readonly introducers: readonly NodeId[];
  readonly founders: readonly Pick<Owner, 'id' | 'seat'>[];
  readonly settings: Settings;
  /** Seed of all random streams of the node. */
  readonly seed: number;
  /** Time of the node's clock at the start. */
  readonly begun: Tick;
  /** The index of the next entry to append. */
  readonly nextIndex: number;
}

/** A frame after the head. */
export type FlightFrame =
  /** `at`: wall-clock time of the input. Unit: microseconds since 1970. */
  | { readonly kind: 'input'; readonly at: number; readonly input: Input }
  /** The digest of all effects so far. */
  | { readonly kind: 'digest'; readonly digest: string };

/**
 * Writes a flight record frame by frame. Each frame is written before its input is processed, so a killed
 * process loses none.
 */
export class FlightFile {
  readonly #fd: number;
  readonly #writer = new Writer();
  #bytes = 0;

  /** Overwrites an existing file. */
  constructor(path: string, head: FlightHead, recovered: readonly LogEntry[]) {
    this.#fd = openSync(path, 'w');
    this.#writeText(HEAD, JSON.stringify({ format: FORMAT_VERSION, magic: MAGIC, ...head }));
    this.#writer.byte(ENTRIES);
    entriesField.write(this.#writer, recovered);
    this.#flush();
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** @param at microseconds since 1970 */
  input(input: Input, at: number): void {
    const writer = this.#writer;
    writer.byte(input.kind === 'received' ? RECEIVED : OTHER_INPUT);
    writer.uint(at);
    if (input.kind !== 'received') {
      writer.text(JSON.stringify(input));
      return this.#flush();
    }
    tick.write(writer, input.now);
    node.write(writer, input.from);
    messageField.write(writer, input.message);
    this.#flush();
  }

  digest(digest: string): void {
    this.#writeText(DIGEST, digest);
  }

  close(): void {
    closeSync(this.#fd);
  }

  #writeText(kind: number, text: string): void {
    this.#writer.byte(kind);
    this.#writer.text(text);
    this.#flush();
  }

  #flush(): void {
    const frame = this.#writer.take();
    const length = Buffer.alloc(LENGTH_BYTES);
    length.writeUInt32LE(frame.length);
    const encoded = Buffer.concat([length, frame]);
    // A full disk takes only a part of the bytes.
    if (writeSync(this.#fd, encoded) < encoded.length)
      throw Object.assign(new Error('no space left'), { code: 'ENOSPC', syscall: 'write' });
    this.#bytes += encoded.length;
  }
}

/** The content of a flight record. */
export interface OpenedFlight {
  readonly head: FlightHead;
  readonly recovered: readonly LogEntry[];
  /** In order. A last frame that was cut off when its process was killed is left out. */
  readonly frames: Iterable<FlightFrame>;
}

/** @throws ServeError if the file is not a flight record; CorruptDataError if it is corrupt */
export function openFlight(path: string): OpenedFlight {
  const frames = readFrames(readFileSync(path));
  const headFrame = frames.next();
  const head = headFrame.done === true ? undefined : parseHead(headFrame.value);
  if (head === undefined)
    throw new ServeError(`${path} is not a flight record; 'serve --flight FILE' and torture runs write them`);
  const entriesFrame = frames.next();
  const recovered = entriesFrame.done === true ? [] : entriesField.read(openFrame(entriesFrame.value));
  return { head, recovered, frames: parseFrames(frames) };
}

function* parseFrames(frames: Iterable<Buffer>): Iterable<FlightFrame> {
  for (const frame of frames) {
    const reader = openFrame(frame);
    switch (frame[0]) {
      case RECEIVED:
        yield { kind: 'input', at: reader.uint(), input: readReceived(reader) };
        break;
      case OTHER_INPUT:
        yield { kind: 'input', at: reader.uint(), input: parseInput(reader.text()) };
        break;
      case DIGEST:
        yield { kind: 'digest', digest: reader.text() };
        break;
      default:
        reader.refuse(`there is no frame of kind ${frame[0]}`);
    }
  }
}

/** Parses an input. Version 0.1.0 named the request for a change of the ring `wished`. */
function parseInput(text: string): Input {
  const input = JSON.parse(text) as Input | { kind: 'wished'; now: Tick; wish: RingChangeRequest };
  return input.kind === 'wished'
    ? { kind: 'ring-change-requested', now: input.now, change: input.wish }
    : input;
}

function readReceived(reader: Reader): Input {
  const now = tick.read(reader);
  const from = node.read(reader);
  return { kind: 'received', now, from, message: messageField.read(reader) };
}

function* readFrames(bytes: Buffer): Generator<Buffer> {
  for (let offset = 0; offset + LENGTH_BYTES <= bytes.length; ) {
    const start = offset + LENGTH_BYTES;
    const end = start + bytes.readUInt32LE(offset);
    if (end > bytes.length) return;
    yield bytes.subarray(start, end);
    offset = end;
  }
}

function parseHead(frame: Buffer): FlightHead | undefined {
  if (frame[0] !== HEAD) return undefined;
  try {
    const { magic, format, ...head } = JSON.parse(openFrame(frame).text()) as FlightHead & {
      readonly magic: unknown;
      readonly format: unknown;
    };
    return magic === MAGIC && format === FORMAT_VERSION ? head : undefined;
  } catch {
    return undefined;
  }
}

/** Returns a reader of the frame's content, after the byte with its kind. */
function openFrame(frame: Buffer): Reader {
  return new Reader(frame.subarray(1));
}
