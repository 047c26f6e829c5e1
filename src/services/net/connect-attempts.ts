import type { ServiceProcess } from '../process/service-process.ts';
import type { Connection } from '../tcp/connection.ts';
import type { TcpStack } from '../tcp/tcp-stack.ts';
import { findHosts } from './addresses.ts';
import type { ErrorCode } from './system-error.ts';
import { createSystemError } from './system-error.ts';

/** How long Linux repeats the first packet of a connection before it gives up. Source: tcp(7), tcp_syn_retries. */
const CONNECT_TIMEOUT_MS = 127_000;
/** How long Node waits for one address while others are left. Source: net.md, `autoSelectFamilyAttemptTimeout`. */
export const ATTEMPT_TIMEOUT_MS = 250;

export interface ConnectTarget {
  /** In the order in which they are tried; at least one. */
  readonly addresses: readonly string[];
  readonly port: number;
  readonly attemptTimeoutMs: number;
}

/**
 * Connects to the first of several addresses that accepts, as Node does with `autoSelectFamily`.
 * Source: lib/net.js, `internalConnectMultiple`.
 * @returns a function that gives up
 */
export function connectToAny(
  process: ServiceProcess,
  stack: TcpStack,
  { addresses, port, attemptTimeoutMs }: ConnectTarget,
  onResult: (result: Connection | Error) => void,
): () => void {
  const errors: Error[] = [];
  let connection: Connection | undefined;
  let stopTimer: (() => void) | undefined;
  const giveUp = (): void => {
    stopTimer?.();
    connection?.close();
    connection = undefined;
  };
  const attempt = (address: string): void => {
    const nextAddress = addresses[errors.length + 1];
    const onError = (code: ErrorCode): void => {
      giveUp();
      const error = createSystemError(code, 'connect', { address, port });
      errors.push(error);
      if (nextAddress !== undefined) attempt(nextAddress);
      else onResult(errors.length === 1 ? error : aggregate(errors));
    };
    const onOpen = (): void => {
      stopTimer?.();
      const opened = connection;
      connection = undefined;
      if (opened !== undefined) onResult(opened);
    };
    const [host] = findHosts(process, address);
    // Packets to an address that no host has are lost.
    if (host !== undefined)
      connection = stack.connect(host, port, { onOpen, onError, onData: () => true, onEnd: () => {} });
    const timeoutMs = nextAddress === undefined ? CONNECT_TIMEOUT_MS : attemptTimeoutMs;
    if (host === undefined || nextAddress !== undefined)
      stopTimer = process.startTimer(timeoutMs, () => onError('ETIMEDOUT'));
  };
  attempt(addresses[0] ?? '');
  return giveUp;
}

/** Node's error for several failed addresses has the code of the first. */
function aggregate(errors: readonly NodeJS.ErrnoException[]): Error {
  return Object.assign(new AggregateError(errors), { code: errors[0]?.code });
}
