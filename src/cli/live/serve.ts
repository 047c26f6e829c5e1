import { constants } from 'node:os';
import type { Configuration } from '../../live/configuration.ts';
import type { FaultCommand } from '../../live/fault-injection/fault-injection.ts';
import type { Log } from '../../live/log.ts';
import { openLog } from '../../live/log.ts';
import { ServeError } from '../../live/serve-error.ts';
import type { RunningServer } from '../../live/server.ts';
import { openServer } from '../../live/server.ts';
import { StorageError } from '../../live/storage/storage-error.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { makeFolder } from '../make-folder.ts';
import { describeSystemError, isSystemError } from '../system-error.ts';
import { badInput, UserError } from '../user-error.ts';
import type { Flags } from './configure.ts';
import { readNodeSettings } from './configure.ts';

/** Time for which a failed node still replies to health probes with the reason, before it exits. */
const FAILURE_VISIBLE_MS = 1_000;
/** Timeout for stopping a node that is still starting. Short, since it has acknowledged no write. */
const ABORT_TIMEOUT_MS = 1_500;
/**
 * Timeout for pending requests and writes to disk at the end. Shorter than the time after which supervisors and `cluster` kill
 * a node.
 */
const STOP_TIMEOUT_MS = 7_000;
/** The exit status that shells report for a process that SIGTERM ended. */
const SIGTERM_STATUS = 128 + constants.signals.SIGTERM;

/**
 * Runs one node until SIGINT, SIGTERM or a fatal error. The process then exits in any case, even with work
 * pending, since a supervisor can restart the node only after that.
 * @throws UserError, and internal errors
 */
export async function serve(flags: Flags): Promise<ExitStatus> {
  const configuration = readNodeSettings(flags, process.env);
  const stopped = waitForStop();
  const crashed = new Promise<Error>((resolve) => process.on('uncaughtException', resolve));
  // At the limit of a file's size, a write should fail as on a full disk. By default this signal ends the process.
  process.on('SIGXFSZ', () => {});
  // Deprecation warnings of Node do not concern operators, and are no JSON like the log.
  process.noDeprecation = true;
  const log = openLog(configuration.logLevel);
  let isUp = false;
  void stopped.then(() => (isUp ? undefined : exitWithin(ABORT_TIMEOUT_MS, SIGTERM_STATUS)));
  try {
    const server = await Promise.race([openOrNotifyParent(configuration, log), crashed.then(rethrow)]);
    isUp = true;
    await serveUntilStopped(server, log, { stopped, crashed });
    return EXIT.holds;
  } catch (error) {
    exitWithin(FAILURE_VISIBLE_MS);
    if (!(error instanceof ServeError || error instanceof UserError)) throw error;
    throw badInput(error.message);
  }
}

/** Serves until a signal, or until the node has left the ring. @throws the fatal error of the node */
async function serveUntilStopped(
  server: RunningServer,
  log: Log,
  { stopped, crashed }: { readonly stopped: Promise<string>; readonly crashed: Promise<Error> },
): Promise<void> {
  log.info({ address: server.address, node: server.node.id }, 'listening');
  const { faultInjection } = server;
  if (faultInjection !== undefined)
    process.on('message', (command) => faultInjection.apply(command as FaultCommand));
  process.send?.({ kind: 'listening', address: server.address, node: server.node.id });
  const hasLeft = server.left.then(() => 'it has left the ring');
  const failed = Promise.race([server.failed, crashed]).then((error) => {
    log.error({ why: error.message }, 'the node cannot go on');
    server.node.fail(error);
    return rethrow(error);
  });
  const reason = await Promise.race([stopped, failed, hasLeft]);
  log.info({ because: reason }, 'stopping');
  exitWithin(STOP_TIMEOUT_MS, SIGTERM_STATUS);
  await Promise.race([server.close(), failed]);
  log.info({}, 'stopped');
}

function rethrow(error: Error): never {
  throw error;
}

/** @param status of the process; by default that of the command */
function exitWithin(ms: number, status?: number): void {
  setTimeout(() => process.exit(status ?? process.exitCode), ms).unref();
}

/** Opens the server; if that fails, sends the reason to the parent process. @throws ServeError, UserError */
async function openOrNotifyParent(configuration: Configuration, log: Log): Promise<RunningServer> {
  try {
    if (configuration.data !== undefined) makeDataFolder(configuration.data);
    return await openServer(configuration, log);
  } catch (error) {
    if (error instanceof ServeError || error instanceof UserError)
      process.send?.({ kind: 'refused', why: error.message, mayPass: isInUse(error) });
    throw error;
  }
}

/** Whether another process holds the port or the data folder. It may be about to exit, so a retry can succeed. */
function isInUse(error: Error): boolean {
  if (error instanceof StorageError) return error.kind === 'in-use';
  return isSystemError(error.cause) && error.cause.code === 'EADDRINUSE';
}

/** @throws UserError */
export function makeDataFolder(path: string): void {
  try {
    makeFolder(path);
  } catch (error) {
    throw isSystemError(error) ? badInput(`${path}: ${describeSystemError(error)}`) : error;
  }
}

/**
 * Resolves with the reason when this process should stop: on SIGINT or SIGTERM, or when the parent that started it with a
 * channel has exited. The channel does not keep this process running.
 */
export function waitForStop(): Promise<string> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => resolve(signal));
    process.once('disconnect', () => resolve('its parent process has exited'));
    process.channel?.unref();
  });
}
