import { constants } from 'node:os';
import { resolve as resolvePath } from 'node:path';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { makeDataFolder } from '../../../base/os/make-folder.ts';
import { isSystemError } from '../../../base/os/system-error.ts';
import { badInput, UserError } from '../../../base/os/user-error.ts';
import { err } from '../../../cli/output.ts';
import type { Configuration } from '../../server/configuration.ts';
import type { FaultCommand } from '../../server/fault-injection/fault-injection.ts';
import { createLogger, type Log } from '../../server/log.ts';
import { ServeError } from '../../server/serve-error.ts';
import { openServer, type RunningServer } from '../../server/server.ts';
import { StorageError } from '../../server/storage/storage-error.ts';
import { type Flags, readServeSettings } from './configure.ts';
import { limitHeapGrowth } from './limit-heap-growth.ts';
import { withoutPretenuring } from './without-pretenuring.ts';

/** How long a failed node keeps answering health probes with the reason, before it exits. */
const FAILURE_VISIBLE_MS = 1_000;
/** Shutdown timeout for a node that is still starting. Short, because it has not acknowledged any writes. */
const ABORT_TIMEOUT_MS = 1_500;
/**
 * Shutdown timeout for draining requests and disk writes. Shorter than the grace period after which
 * supervisors and `cluster` kill a node.
 */
const STOP_TIMEOUT_MS = 7_000;
/** How long the process may outlive a node that has stopped cleanly. */
const LINGER_MS = 500;
/** The exit status that shells report for a process killed by SIGTERM. */
const SIGTERM_STATUS = 128 + constants.signals.SIGTERM;

/**
 * Implements the `serve` command: runs one node until SIGINT, SIGTERM or a fatal error. The process then
 * exits even if work is pending, because a supervisor cannot restart the node until it does.
 * @throws UserError, or the unexpected error that crashed the node
 */
export async function serve(flags: Flags): Promise<ExitStatus> {
  const configuration = readServeSettings(flags, process.env);
  let server: RunningServer | undefined;
  const stopped = waitForStop(() => {
    log.info({ because: 'SIGHUP' }, 'reading the token and TLS files again');
    server?.reload();
  });
  const crashed = new Promise<Error>((resolve) => process.on('uncaughtException', resolve));
  // By default, exceeding the file size limit kills the process. Make the write fail instead.
  process.on('SIGXFSZ', () => {});
  // Node's deprecation warnings are of no use to operators, and would break the JSON log.
  process.noDeprecation = true;
  limitHeapGrowth();
  const log = createLogger(configuration.logLevel);
  void stopped.then(() => (server !== undefined ? undefined : exitWithin(ABORT_TIMEOUT_MS, SIGTERM_STATUS)));
  try {
    server = await Promise.race([openServerOrReportFailure(configuration, log), crashed.then(rethrow)]);
    const { data, storage } = configuration;
    const place = data === undefined || storage === 'memory' ? 'memory' : resolvePath(data);
    log.info({ address: server.address, node: server.node.id, data: place }, 'listening');
    await withoutPretenuring(serveUntilStopped(server, log, { stopped, crashed }));
    return EXIT.ok;
  } catch (error) {
    exitWithin(FAILURE_VISIBLE_MS);
    if (!(error instanceof ServeError || error instanceof UserError)) throw error;
    throw badInput(error.message);
  }
}

/** Serves until a signal arrives or the node has left the ring. Rejects if the node fails. */
async function serveUntilStopped(
  server: RunningServer,
  log: Log,
  { stopped, crashed }: { readonly stopped: Promise<string>; readonly crashed: Promise<Error> },
): Promise<void> {
  const { faultInjection } = server;
  if (faultInjection !== undefined)
    process.on('message', (command) => faultInjection.apply(command as FaultCommand));
  process.send?.({ kind: 'listening', address: server.address, node: server.node.id });
  const leftRing = server.whenLeft.then(() => 'it has left the ring');
  const failed = Promise.race([server.whenFailed, crashed]).then((error) => {
    log.error({ why: error.message }, 'the node cannot go on');
    server.node.fail(error);
    return rethrow(error);
  });
  const reason = await Promise.race([stopped, failed, leftRing]);
  log.info({ because: reason }, 'stopping');
  exitWithin(STOP_TIMEOUT_MS, SIGTERM_STATUS);
  await Promise.race([server.close(), failed]);
  log.info({}, 'stopped');
  // The exporter of traces may still wait for its collector.
  exitWithin(LINGER_MS, EXIT.ok);
}

function rethrow(error: Error): never {
  throw error;
}

/** Forces an exit after `timeoutMs` unless the process has ended by then. */
function exitWithin(timeoutMs: number, status?: number): void {
  setTimeout(() => process.exit(status ?? process.exitCode), timeoutMs).unref();
}

/** Opens the server. On failure, also sends the reason to the parent process, if any. */
async function openServerOrReportFailure(configuration: Configuration, log: Log): Promise<RunningServer> {
  try {
    if (configuration.data !== undefined) makeDataFolder(configuration.data);
    return await openServer(configuration, log);
  } catch (error) {
    if (error instanceof ServeError || error instanceof UserError)
      // `mayPass` is the parent's name for a temporary problem, after which it tries again.
      process.send?.({ kind: 'refused', why: error.message, mayPass: isInUse(error) });
    throw error;
  }
}

/** Whether another process holds the port or data folder. It may be about to exit, so a retry can succeed. */
function isInUse(error: Error): boolean {
  if (error instanceof StorageError) return error.kind === 'in-use';
  return isSystemError(error.cause) && error.cause.code === 'EADDRINUSE';
}

/**
 * Resolves with a reason when this process should stop: on SIGINT or SIGTERM, or when the IPC channel to its
 * parent closes. The channel is unref'ed, so it does not keep the process alive.
 * @param onHangUp called on SIGHUP. In a terminal, SIGHUP means that it was closed, and stops the process instead.
 */
export function waitForStop(onHangUp: () => void): Promise<string> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => resolve(signal));
    process.on('SIGHUP', err.isTerminal ? () => resolve('SIGHUP') : onHangUp);
    process.once('disconnect', () => resolve('its parent process has exited'));
    process.channel?.unref();
  });
}
