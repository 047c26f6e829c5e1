import type { Input } from '../../../store/node/input.ts';
import type { Configuration } from '../configuration.ts';
import { getErrorMessage } from '../error-details.ts';
import type { Log } from '../log.ts';
import { ServeError } from '../serve-error.ts';
import type { EncodedLog } from './encoded-log.ts';
import { type FlightHeader, FlightWriter } from './flight-file.ts';
import { EffectObserver } from './observer.ts';
import { keepPreviousRecord } from './record-files.ts';

/** A digest of the node's effects is written every this many inputs, so that a replay can detect divergence. */
const INPUTS_PER_DIGEST = 64;
const BYTES_PER_MEGABYTE = 1_000_000;

interface FlightRecorderOptions {
  /** Approximate size limit of the file; Infinity for no limit. */
  readonly maxBytes: number;
  /** Returns the timestamp for an input, in Unix microseconds. */
  readonly nowMicros: () => number;
  /** Called if a write fails, for example on a full disk. The node keeps running without recording. */
  readonly onFailure: (error: Error) => void;
}

/** Returns the size limit of the flight record, or undefined if none is written. */
export function getMaxFlightBytes({ flight, flightMegabytes }: Configuration): number | undefined {
  return flight === undefined ? undefined : flightMegabytes * BYTES_PER_MEGABYTE;
}

/**
 * Starts recording to the file named by `--flight`. Returns undefined if there is none, or if the log alone would fill it.
 * @param recoveredEntries the log that the node has read from its disk
 * @throws ServeError if the file cannot be written
 */
export function startFlightRecorder(
  { flight: path, flightMegabytes }: Configuration,
  header: FlightHeader,
  recoveredEntries: EncodedLog | undefined,
  log: Log,
  nowMicros: () => number,
): FlightRecorder | undefined {
  if (path === undefined || recoveredEntries === undefined) return undefined;
  const onFailure = (error: Error) => log.warn({ why: error.message }, `recording to ${path} has stopped`);
  try {
    keepPreviousRecord(path);
    if (recoveredEntries.isTooLong) {
      const why = `the node's log exceeds the ${Math.floor(recoveredEntries.maxBytes / BYTES_PER_MEGABYTE)} MB that a record may begin with: raise --flight-megabytes, which helps up to 2 GB`;
      log.warn({ why }, `nothing is recorded to ${path}`);
      return undefined;
    }
    return new FlightRecorder(path, header, recoveredEntries, {
      maxBytes: flightMegabytes * BYTES_PER_MEGABYTE,
      nowMicros,
      onFailure,
    });
  } catch (error) {
    const message = `--flight ${path} cannot be written (${getErrorMessage(error)}): name another file, or leave it out`;
    throw new ServeError(message, { cause: error });
  }
}

/**
 * Records the initial state and every input of one run of a node, so that the `replay` command can reproduce
 * it. At the size limit, recording stops rather than dropping old inputs, because a replay needs all of them.
 */
export class FlightRecorder {
  /** `Runtime` reports the node's effects to it, so that they enter the digests. */
  readonly observer: EffectObserver;
  readonly #file: FlightWriter;
  readonly #options: FlightRecorderOptions;
  #inputCount = 0;
  #isClosed = false;

  constructor(
    path: string,
    header: FlightHeader,
    recoveredEntries: EncodedLog,
    options: FlightRecorderOptions,
  ) {
    this.#file = new FlightWriter(path, header, recoveredEntries);
    this.observer = new EffectObserver(header.id);
    this.#options = options;
  }

  /** Called before the node processes the input. */
  record(input: Input): void {
    if (this.#isClosed) return;
    try {
      this.#writeInput(input);
    } catch (error) {
      // Only I/O errors have `syscall`. Anything else is a bug.
      if (!(error instanceof Error && 'syscall' in error)) throw error;
      this.close();
      this.#options.onFailure(error);
    }
  }

  #writeInput(input: Input): void {
    if (this.#inputCount % INPUTS_PER_DIGEST === 0 && this.#inputCount > 0)
      this.#file.writeDigest(this.observer.digest);
    this.#inputCount += 1;
    this.#file.writeInput(input, this.#options.nowMicros());
    this.observer.onInput(input);
    if (this.#file.bytesWritten > this.#options.maxBytes) this.close();
  }

  /** Stops recording and closes the file. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#file.close();
  }
}
