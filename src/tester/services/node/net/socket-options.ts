/** The options and arguments of `net.Socket` and its `connect`. */
import type { Lookup } from './addresses.ts';

export interface SocketOptions {
  readonly allowHalfOpen?: boolean;
  readonly signal?: AbortSignal;
  readonly highWaterMark?: number | undefined;
  readonly readableHighWaterMark?: number | undefined;
  readonly writableHighWaterMark?: number | undefined;
  readonly keepAlive?: boolean;
  readonly keepAliveInitialDelay?: number;
}

export interface ConnectOptions extends SocketOptions {
  readonly port?: number | string;
  readonly host?: string | null;
  readonly path?: string | null;
  readonly timeout?: number;
  readonly autoSelectFamily?: boolean;
  readonly autoSelectFamilyAttemptTimeout?: number;
  readonly lookup?: Lookup;
  readonly family?: number | string;
  readonly hints?: number;
  readonly localAddress?: string;
}

/** Parses the arguments of `connect`: options, or a port and an optional host, then an optional callback. */
export function parseConnectArguments(args: readonly unknown[]): {
  options: ConnectOptions;
  callback: unknown;
} {
  // Node's internals sometimes pass the arguments as a single array.
  const argumentList = Array.isArray(args[0]) ? (args[0] as unknown[]) : args;
  const [first, second] = argumentList;
  const callback = argumentList.findLast((argument) => typeof argument === 'function');
  if (typeof first === 'object' && first !== null) return { options: first, callback };
  if (typeof first === 'string' && Number.isNaN(Number(first))) return { options: { path: first }, callback };
  return { options: { port: first as number, host: typeof second === 'string' ? second : null }, callback };
}
