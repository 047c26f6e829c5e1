import { CONNECT_TIMEOUT_MS } from '../../kernel/connection.ts';
import type { TcpSocket } from '../../kernel/tcp-socket.ts';
import { IGNORE_EVENTS } from '../../kernel/tcp-socket.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { createSystemError, type ErrorCode } from './system-error.ts';

/** How long Node waits before it tries the next address. Source: its `autoSelectFamilyAttemptTimeout`. */
export const ATTEMPT_TIMEOUT_MS = 250;

export interface ConnectTarget {
  /** The addresses to try, in order. Must not be empty. */
  readonly addresses: readonly string[];
  readonly port: number;
  readonly attemptTimeoutMs: number;
}

/**
 * Tries each address in turn until one accepts, as Node does with `autoSelectFamily`. Used by
 * `socket.connect`. Source: `internalConnectMultiple` in Node's lib/net.js.
 * @returns a function that cancels the attempt in progress
 */
export function connectToAny(
  process: ServiceProcess,
  { addresses, port, attemptTimeoutMs }: ConnectTarget,
  onResult: (result: TcpSocket | Error) => void,
): () => void {
  const errors: Error[] = [];
  let connection: TcpSocket | undefined;
  let stopTimer: (() => void) | undefined;
  const cancel = (): void => {
    stopTimer?.();
    connection?.close();
    connection = undefined;
  };
  const attempt = (address: string): void => {
    // Each earlier attempt has left one error, so `errors.length` is the index of this one.
    const nextAddress = addresses[errors.length + 1];
    const onError = (code: ErrorCode): void => {
      cancel();
      const error = createSystemError(code, 'connect', { address, port });
      errors.push(error);
      if (nextAddress !== undefined) attempt(nextAddress);
      else onResult(errors.length === 1 ? error : createAggregateError(errors));
    };
    const onOpen = (): void => {
      stopTimer?.();
      // The caller now owns the connection, so `cancel` must no longer close it.
      const openConnection = connection;
      connection = undefined;
      if (openConnection !== undefined) onResult(openConnection);
    };
    const route = process.kernel.findTcpRoute(address, port);
    // If no host has this address, its packets are lost, and only the timer below ends the attempt.
    connection = route && process.kernel.tcp.connect(process.kernelProcess, route, port);
    if (connection !== undefined) connection.handler = { ...IGNORE_EVENTS, onOpen, onError };
    const timeoutMs = nextAddress === undefined ? CONNECT_TIMEOUT_MS : attemptTimeoutMs;
    // The last attempt on an existing host needs no timer, since TCP gives up by itself.
    if (route === undefined || nextAddress !== undefined)
      stopTimer = process.startTimer(timeoutMs, () => onError('ETIMEDOUT'));
  };
  attempt(addresses[0] ?? '');
  return cancel;
}

/** Combines the errors of all addresses. As in Node, the result has the first error's code. */
function createAggregateError(errors: readonly NodeJS.ErrnoException[]): Error {
  return Object.assign(new AggregateError(errors), { code: errors[0]?.code });
}
