import { must } from '../../../../base/lib/assert.ts';
import { parseInteger } from '../data/numbers.ts';
import { splitInline } from './inline.ts';

/**
 * The maximum size of a bulk string, in bytes. Redis allows 512 MB (`proto-max-bulk-len`), but the encoded
 * reply must fit into a V8 string, whose limit is slightly lower.
 */
export const MAX_BULK_LENGTH = 512 * 1024 * 1024 - 64;
const MAX_LINE_LENGTH = 64 * 1024;
const MAX_ARGUMENTS = 2 ** 31 - 1;
const CRLF_LENGTH = 2;
const LINE_FEED = '\n'.charCodeAt(0);
const ASTERISK = '*'.charCodeAt(0);

/** Thrown for malformed input. The server sends the message to the client and closes the connection. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

/**
 * An incremental parser for Redis requests: RESP arrays of bulk strings, or inline commands. Feed it chunks
 * with `add`, and call `next` until it returns undefined. Arguments are binary strings, with one character
 * per byte.
 */
export class RequestParser {
  /** Chunks that have not been appended to `#buffer` yet. */
  #chunks: Buffer[] = [];
  #buffer: Buffer = Buffer.alloc(0);
  #position = 0;
  /** Number of bytes that have not been parsed, including those in `#chunks`. */
  #unparsedBytes = 0;
  /** Parsing resumes only at this many bytes, so that a long bulk string is not recopied for each chunk. */
  #neededBytes = 1;
  #arguments: string[] = [];
  #missingArgumentCount = 0;
  /** The length of the bulk string whose header has been parsed and whose data is still to come. */
  #bulkLength: number | undefined;

  add(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#unparsedBytes += chunk.length;
  }

  /** Returns the next request as a command name and its arguments, or undefined if more input is needed. */
  next(): readonly string[] | undefined {
    if (this.#unparsedBytes < this.#neededBytes) return undefined;
    this.#mergeChunks();
    // Between requests: read the header of an array, or a whole inline command. Empty ones are skipped.
    while (this.#missingArgumentCount === 0) {
      const line = this.#readLine('inline request');
      if (line === undefined) return undefined;
      if (line.startsWith('*')) this.#beginRequest(line);
      else if (line !== '') {
        const args = splitInline(line);
        if (args === undefined) throw new ProtocolError('unbalanced quotes in request');
        if (args.length > 0) return args;
      }
    }
    while (this.#missingArgumentCount > 0) {
      const argument = this.#readBulk();
      if (argument === undefined) return undefined;
      this.#arguments.push(argument);
      this.#missingArgumentCount -= 1;
    }
    return this.#arguments;
  }

  #beginRequest(line: string): void {
    const count = parseInteger(line.slice(1));
    if (count === undefined || count > MAX_ARGUMENTS) throw new ProtocolError('invalid multibulk length');
    this.#arguments = [];
    // As in Redis, an array of negative length is an empty request.
    this.#missingArgumentCount = Math.max(0, count);
  }

  #readBulk(): string | undefined {
    if (this.#bulkLength === undefined) {
      const line = this.#readLine('bulk count string');
      if (line === undefined) return undefined;
      if (!line.startsWith('$')) throw new ProtocolError(`expected '$', got '${line[0] ?? ' '}'`);
      const length = parseInteger(line.slice(1));
      if (length === undefined || length < 0 || length > MAX_BULK_LENGTH)
        throw new ProtocolError('invalid bulk length');
      this.#bulkLength = length;
    }
    const length = this.#bulkLength;
    this.#neededBytes = length + CRLF_LENGTH;
    if (this.#unparsedBytes < this.#neededBytes) return undefined;
    const text = this.#buffer.toString('latin1', this.#position, this.#position + length);
    this.#skip(length + CRLF_LENGTH);
    this.#bulkLength = undefined;
    this.#neededBytes = 1;
    return text;
  }

  /** Returns the next line without its line break, or undefined if it is incomplete. Errors name `kind`. */
  #readLine(kind: string): string | undefined {
    const end = this.#buffer.indexOf(LINE_FEED, this.#position);
    if (end === -1) {
      if (this.#unparsedBytes > MAX_LINE_LENGTH)
        throw new ProtocolError(
          `too big ${this.#buffer[this.#position] === ASTERISK ? 'mbulk count string' : kind}`,
        );
      this.#neededBytes = this.#unparsedBytes + 1;
      return undefined;
    }
    const line = this.#buffer.toString('latin1', this.#position, end);
    this.#skip(end + 1 - this.#position);
    this.#neededBytes = 1;
    return line.endsWith('\r') ? line.slice(0, -1) : line;
  }

  #skip(bytes: number): void {
    this.#position += bytes;
    this.#unparsedBytes -= bytes;
  }

  #mergeChunks(): void {
    if (this.#chunks.length === 0) return;
    const rest = this.#buffer.subarray(this.#position);
    this.#buffer =
      rest.length === 0 && this.#chunks.length === 1
        ? must(this.#chunks[0], 'chunk')
        : Buffer.concat([rest, ...this.#chunks]);
    this.#chunks = [];
    this.#position = 0;
  }
}
