import pino, { destination } from 'pino';
import type { Configuration } from './configuration.ts';

const STANDARD_ERROR = 2;

/** A server's structured logger. Each call writes one JSON line. */
export interface Log {
  readonly debug: (fields: object, message: string) => void;
  readonly info: (fields: object, message: string) => void;
  readonly warn: (fields: object, message: string) => void;
  readonly error: (fields: object, message: string) => void;
}

/** Creates a logger that writes to stderr synchronously, so that a crash does not lose the last lines. */
export function createLogger(level: Configuration['logLevel']): Log {
  const stream = destination({ dest: STANDARD_ERROR, sync: true });
  // Keep the server running if the process that reads stderr exits (EPIPE).
  stream.on('error', () => {});
  return pino({ level }, stream);
}
