import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { version } from '../../../base/os/home.ts';
import { PRIVATE_FILE_MODE } from '../../../base/os/make-folder.ts';
import { node as nodeField, tick as tickField } from '../../../sim/trace/fields/ids.ts';
import { logEntryField } from '../../../store/format/log-entry.ts';
import { messageField } from '../../../store/format/message.ts';
import { fromStoredRequest, type StoredRingRequest } from '../../../store/format/ring.ts';
import type { Input } from '../../../store/node/input.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import type { NodeOptions } from '../../../store/node/node-options.ts';
import type { Owner } from '../../../store/node/ownership/epoch.ts';
import { LAN } from '../../../store/node/profiles.ts';
import type { Settings } from '../../../store/node/settings.ts';
import { CorruptDataError, Reader } from '../codec/reader.ts';
import { Writer } from '../codec/writer.ts';
import { ServeError } from '../serve-error.ts';
import type { EncodedLog } from './encoded-log.ts';

/** Increment this whenever the format changes. */
const FORMAT_VERSION = 3;
const MAGIC = 'orrery flight record';

/** Each frame is prefixed with its length, as a little-endian uint32. */
const LENGTH_BYTES = 4;

// The first byte of a frame gives its kind.
const HEADER_FRAME = 0;
const ENTRIES_FRAME = 1;
const MESSAGE_FRAME = 2;
const JSON_INPUT_FRAME = 3;
const DIGEST_FRAME = 4;

/** The fields that have the same name in `FlightHeader` and in `StoredHeader`. */
interface SharedHeaderFields extends Pick<NodeOptions, 'ring' | 'time'> {
  readonly id: NodeId;
  readonly incarnation: number;
  /** The peers to ask for the member list. */
  readonly introducers: readonly NodeId[];
  /** The owners of a new cluster's first ring, each with its zone and weight (`seat`); empty for a joiner. */
  readonly founders: readonly Pick<Owner, 'id' | 'seat'>[];
  readonly settings: Settings;
  /** The seed of all the node's randomness. */
  readonly seed: number;
  /** The index of the next log entry to append. */
  readonly nextIndex: number;
}

/** The boot parameters of a recorded node. With the recovered log and the inputs, they determine its run. */
export interface FlightHeader extends SharedHeaderFields {
  /** A random number that identifies the process. Records from older versions do not have it. */
  readonly nonce?: number;
  /** The node's clock at boot. */
  readonly bootTick: Tick;
}

/** The header as JSON in the file, where `nonce` is called `name` and `bootTick` is called `begun`. */
interface StoredHeader extends SharedHeaderFields {
  readonly format: number;
  readonly magic: string;
  /** The release that wrote the record. Absent up to 0.12.0. */
  readonly savedBy?: string;
  readonly name: number | undefined;
  readonly begun: Tick;
}

/** A frame that follows the header and the recovered log. */
export type FlightFrame =
  /** One input to the node. `atMicros` is the wall-clock time, in Unix microseconds. */
  | { readonly kind: 'input'; readonly atMicros: number; readonly input: Input }
  /** A hash of the node's activity so far, which a replay compares with its own. */
  | { readonly kind: 'digest'; readonly digest: string };

/**
 * Writes a flight record: a file with every input of one run of a node, from which the run can be replayed.
 *
 * The file is a sequence of frames: the header, the recovered log, and then inputs with occasional digests.
 * Each input is written synchronously before the node processes it, so a killed process loses none.
 */
export class FlightWriter {
  readonly #fd: number;
  readonly #writer = new Writer();
  #bytesWritten = 0;

  /** Creates or overwrites the file, and writes the header and the recovered log. */
  constructor(path: string, { nonce, bootTick, ...fields }: FlightHeader, recovered: EncodedLog) {
    this.#fd = openSync(path, 'w', PRIVATE_FILE_MODE);
    const storedHeader: StoredHeader = {
      format: FORMAT_VERSION,
      magic: MAGIC,
      savedBy: version,
      ...fields,
      name: nonce,
      begun: bootTick,
    };
    this.#writeText(HEADER_FRAME, JSON.stringify(storedHeader));
    this.#writer.byte(ENTRIES_FRAME);
    this.#writer.uint(recovered.entryCount);
    this.#writeFrame(recovered.takeChunks());
  }

  get bytesWritten(): number {
    return this.#bytesWritten;
  }

  /** Appends an input. `atMicros` is its wall-clock time, in Unix microseconds. */
  writeInput(input: Input, atMicros: number): void {
    const writer = this.#writer;
    writer.byte(input.kind === 'received' ? MESSAGE_FRAME : JSON_INPUT_FRAME);
    writer.uint(atMicros);
    // Messages, by far the most frequent inputs, use their binary encoding. All other inputs use JSON.
    if (input.kind !== 'received') {
      writer.text(JSON.stringify(input));
      return this.#writeFrame();
    }
    tickField.write(writer, input.now);
    nodeField.write(writer, input.from);
    messageField.write(writer, input.message);
    this.#writeFrame();
  }

  writeDigest(digest: string): void {
    this.#writeText(DIGEST_FRAME, digest);
  }

  close(): void {
    closeSync(this.#fd);
  }

  #writeText(kind: number, text: string): void {
    this.#writer.byte(kind);
    this.#writer.text(text);
    this.#writeFrame();
  }

  /** Writes what `#writer` holds, followed by `rest`, as one frame. */
  #writeFrame(rest: readonly Buffer[] = []): void {
    const start = this.#writer.take();
    const length = Buffer.alloc(LENGTH_BYTES);
    length.writeUInt32LE(rest.reduce((sum, chunk) => sum + chunk.length, start.length));
    this.#write(Buffer.concat([length, start]));
    for (const chunk of rest) this.#write(chunk);
  }

  #write(encoded: Buffer): void {
    // A full disk can cause a short write.
    if (writeSync(this.#fd, encoded) < encoded.length)
      // Shaped like a system error, which `FlightRecorder` handles by ending the recording.
      throw Object.assign(new Error('no space left'), { code: 'ENOSPC', syscall: 'write' });
    this.#bytesWritten += encoded.length;
  }
}

/** A flight record that is open for reading. */
export interface OpenedFlight {
  readonly header: FlightHeader;
  /** Today's node may then act otherwise than the recorded one, so `frames` has no digests. */
  readonly ofOtherRelease: boolean;
  /** The log from which the node booted, parsed lazily. */
  readonly recovered: Iterable<LogEntry>;
  /** The frames in order, parsed lazily. A truncated last frame, as left by a killed process, is skipped. */
  readonly frames: Iterable<FlightFrame>;
}

/** Reads a flight record. Throws `ServeError` if the file is not one, `CorruptDataError` if it is damaged. */
export function openFlight(path: string): OpenedFlight {
  const frames = splitFrames(readFileSync(path));
  const headerFrame = frames.next();
  const parsed = headerFrame.done === true ? undefined : parseHeader(headerFrame.value);
  if (parsed === undefined)
    throw new ServeError(`${path} is not a flight record; 'serve --flight FILE' and torture runs write them`);
  const entriesFrame = frames.next();
  const recovered = entriesFrame.done === true ? [] : parseEntries(openFrame(entriesFrame.value));
  return { ...parsed, recovered, frames: parseFrames(frames, parsed.ofOtherRelease) };
}

function* parseEntries(reader: Reader): Iterable<LogEntry> {
  for (let count = reader.readLength(1); count > 0; count -= 1) yield logEntryField.read(reader);
}

function* parseFrames(frames: Iterable<Buffer>, skipsDigests: boolean): Iterable<FlightFrame> {
  for (const frame of frames) {
    const reader = openFrame(frame);
    switch (frame[0]) {
      case MESSAGE_FRAME:
        yield { kind: 'input', atMicros: reader.uint(), input: readMessageInput(reader) };
        break;
      case JSON_INPUT_FRAME:
        yield { kind: 'input', atMicros: reader.uint(), input: parseInput(reader.text()) };
        break;
      case DIGEST_FRAME:
        if (!skipsDigests) yield { kind: 'digest', digest: reader.text() };
        break;
      default:
        throw new CorruptDataError(`there is no frame of kind ${frame[0]}`);
    }
  }
}

/** Parses an input from JSON, translating the forms of earlier releases. */
function parseInput(text: string): Input {
  const input = JSON.parse(text) as Input | { kind: 'wished'; now: Tick; wish: StoredRingRequest };
  if (input.kind === 'wished')
    return { kind: 'ring-change-requested', now: input.now, change: fromStoredRequest(input.wish) };
  if (input.kind === 'ring-change-requested') return { ...input, change: fromStoredRequest(input.change) };
  if (input.kind === 'watched' && 'exactly' in input.selection)
    return { ...input, selection: { prefix: input.selection.prefix, isSingleKey: true } };
  return input;
}

function readMessageInput(reader: Reader): Input {
  const now = tickField.read(reader);
  const from = nodeField.read(reader);
  return { kind: 'received', now, from, message: messageField.read(reader) };
}

function* splitFrames(bytes: Buffer): Generator<Buffer> {
  for (let offset = 0; offset + LENGTH_BYTES <= bytes.length;) {
    const start = offset + LENGTH_BYTES;
    const end = start + bytes.readUInt32LE(offset);
    if (end > bytes.length) return;
    yield bytes.subarray(start, end);
    offset = end;
  }
}

function parseHeader(frame: Buffer): Pick<OpenedFlight, 'header' | 'ofOtherRelease'> | undefined {
  if (frame[0] !== HEADER_FRAME) return undefined;
  try {
    const { magic, format, savedBy, name, begun, ...fields } = JSON.parse(
      openFrame(frame).text(),
    ) as StoredHeader;
    if (magic !== MAGIC || format !== FORMAT_VERSION) return undefined;
    const header = { ...fields, bootTick: begun, ...(name === undefined ? {} : { nonce: name }) };
    // The record of an earlier release lacks the settings that were added since.
    return {
      header: { ...header, settings: { ...LAN, ...header.settings } },
      ofOtherRelease: savedBy !== version,
    };
  } catch {
    return undefined;
  }
}

/** Returns a reader for a frame's payload, which follows the kind byte. */
function openFrame(frame: Buffer): Reader {
  return new Reader(frame.subarray(1));
}
