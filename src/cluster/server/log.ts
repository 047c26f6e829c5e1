import type { Writable } from 'node:stream';
import pino from 'pino';
import type { Configuration } from './configuration.ts';

/** Lines are dropped while this much of the log waits for its reader. */
const MAX_UNREAD_BYTES = 1024 * 1024;

/** A server's structured logger. Each call writes one JSON line. */
export interface Log {
  readonly debug: (fields: object, message: string) => void;
  readonly info: (fields: object, message: string) => void;
  readonly warn: (fields: object, message: string) => void;
  readonly error: (fields: object, message: string) => void;
}

/**
 * Creates a logger. `process.stderr` writes at once, so that a crash does not lose the last lines. Only if it is a
 * full pipe or socket does it buffer them, so a reader that has stopped never blocks the node.
 */
export function createLogger(level: Configuration['logLevel'], stream: Writable = process.stderr): Log {
  let droppedCount = 0;
  const reportDropped = (): void => {
    const lines = droppedCount;
    droppedCount = 0;
    log.error({ lines }, 'lines of this log were dropped, because nothing read them');
  };
  const write = (line: string): void => {
    if (stream.writableLength < MAX_UNREAD_BYTES) return void stream.write(line);
    if (droppedCount === 0) stream.once('drain', reportDropped);
    droppedCount += 1;
  };
  // Keep the server running if the process that reads stderr exits (EPIPE).
  stream.off('error', ignoreError).on('error', ignoreError);
  const log: Log = pino({ level }, { write });
  return log;
}

function ignoreError(): void {}
