import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { describeSystemError, isSystemError } from '../../../base/os/system-error.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { AtomicError } from '../../client/atomic-request.ts';
import type { Client } from '../../client/client.ts';
import { type Lease, TRUSTED_SHARE } from '../../client/lease.ts';
import type { LockOptions } from '../../client/lock.ts';
import { err } from './escaped-output.ts';
import { signalGroup, waitForGroup } from './process-group.ts';
import { formatProblem, withRequestErrors } from './request.ts';

const FORWARDED_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;
/** Shells report a command that a signal has ended as this plus the number of the signal. */
const SIGNAL_STATUS_BASE = 128;

/**
 * Implements `store lock`. Returns the status of the command, or `EXIT.failed` if the lock is not acquired or lost.
 * @throws UserError
 */
export async function runUnderLock(
  client: Client,
  {
    name,
    value,
    ...options
  }: LockOptions & { readonly name: string; readonly value: unknown; readonly ttlMs: number },
  program: string,
  args: readonly string[],
): Promise<ExitStatus> {
  let lease: Lease;
  try {
    lease = await withRequestErrors(() => client.campaign(name, value, options));
  } catch (error) {
    if (!(error instanceof AtomicError)) throw error;
    if (error.status !== 409 && error.status !== 503 && error.outcome === 'failed')
      throw badInput(formatProblem(error.status, error.message));
    err.line(error.status === 409 ? `${error.message} with --wait` : error.message);
    return error.status === 409 ? EXIT.failed : EXIT.undecided;
  }
  try {
    // Half of the time that is left when the client gives up. The other half is for clocks that drift.
    return await run(lease, ((1 - TRUSTED_SHARE) / 2) * options.ttlMs, program, args);
  } finally {
    await lease.release();
  }
}

/** @param graceMs the time between SIGTERM and SIGKILL when the lock is lost */
async function run(
  lease: Lease,
  graceMs: number,
  program: string,
  args: readonly string[],
): Promise<ExitStatus> {
  const reportLoss = () => err.line(`${(lease.signal.reason as Error).message}; stopping ${program}`);
  if (lease.signal.aborted) {
    reportLoss();
    return EXIT.failed;
  }
  const env = { ...process.env, ORRERY_LOCK_TOKEN: String(lease.token) };
  let child: ChildProcess | undefined;
  const forward = (signal: NodeJS.Signals) => signalGroup(child?.pid, signal);
  let stopped: Promise<unknown> | undefined;
  const stop = (): void => {
    reportLoss();
    forward('SIGTERM');
    stopped = sleep(graceMs).then(() => forward('SIGKILL'));
  };
  // Ctrl-Z does not reach the command, which would go on while nobody renews its lock.
  const refuseSuspension = () => err.line(`${program} holds a lock, so it is not suspended; Ctrl-C stops it`);
  lease.signal.addEventListener('abort', stop);
  process.on('SIGTSTP', refuseSuspension);
  for (const signal of FORWARDED_SIGNALS) process.on(signal, forward);
  try {
    const status = await new Promise<number>((resolve, reject) => {
      // After the listeners, so that no signal finds it running without them. In a process group of its own,
      // so that what it has started is stopped with it.
      child = spawn(program, args, { stdio: 'inherit', env, detached: true });
      child.once('error', reject);
      child.once('exit', (code, signal) =>
        resolve(signal === null ? (code ?? 0) : SIGNAL_STATUS_BASE + constants.signals[signal]),
      );
    });
    await waitForGroup(child?.pid, () =>
      err.line(`${program} has ended; holding the lock until the processes that it started have ended too`),
    );
    await stopped;
    return stopped === undefined ? (status as ExitStatus) : EXIT.failed;
  } catch (error) {
    throw isSystemError(error)
      ? badInput(`${program} cannot be started: ${describeSystemError(error)}`)
      : error;
  } finally {
    lease.signal.removeEventListener('abort', stop);
    process.off('SIGTSTP', refuseSuspension);
    for (const signal of FORWARDED_SIGNALS) process.off(signal, forward);
  }
}
