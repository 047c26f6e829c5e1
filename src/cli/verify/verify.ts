import { spawnSync } from 'node:child_process';
import type { EventRange } from '../../explore/find-divergence.ts';
import { findDivergence, findDivergingRange, findVisibleDivergence } from '../../explore/find-divergence.ts';
import type { Verification } from '../../report/terminal/verify.ts';
import { formatVerification } from '../../report/terminal/verify.ts';
import { runInMacrotask } from '../../sweep/run-in-macrotask.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { programFile } from '../home.ts';
import { InternalError } from '../internal-error.ts';
import { out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { formatRunCommand } from '../testcase/open-run.ts';
import type { Testcase } from '../testcase/testcase.ts';
import { loadTestcase } from '../testcase/testcase.ts';
import type { ObservedRun } from './observe-run.ts';
import { observeRun } from './observe-run.ts';

/**
 * A deliberately unusual environment for the second process: a UTC+12:45 time zone, and Turkish, where the
 * lowercase of I is not i.
 */
const OTHER_ENVIRONMENT = { TZ: 'Pacific/Chatham', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' };
const MAX_OUTPUT_BYTES = 1 << 28;

/**
 * Implements the `verify` command, a determinism check: runs a testcase in this process and in a second one,
 * and shows the first differing event if their digests disagree.
 * @param requestedSeed defaults to the testcase's seed
 */
export async function verify(
  file: string,
  requestedSeed: number | undefined,
  colour: boolean | undefined,
): Promise<ExitStatus> {
  const testcase = loadTestcase(file);
  const seed = requestedSeed ?? testcase.seed;
  const paint = await choosePaint(colour);
  const command = formatRunCommand(file, seed, 'verify');
  const verification = await runInMacrotask(() =>
    InternalError.guard(command, () => compareProcesses(testcase, seed)),
  );
  const environment = `TZ=${OTHER_ENVIRONMENT.TZ} LC_ALL=${OTHER_ENVIRONMENT.LC_ALL}`;
  const lines = formatVerification(
    verification,
    { testcase: testcase.name, seed, environment, command },
    paint,
  );
  for (const line of lines) out.line(line);
  return verification.window === undefined ? EXIT.holds : EXIT.broken;
}

/**
 * Compares checkpoint digests to find a window where the runs diverge, then reruns both to collect that
 * window's events.
 */
function compareProcesses(testcase: Testcase, seed: number): Verification {
  const localRun = observeRun(testcase.build(seed), undefined);
  const remoteRun = runInOtherProcess(testcase.file, seed, undefined);
  const window = findDivergingRange(localRun, remoteRun);
  if (window === undefined)
    return { here: localRun, there: remoteRun, window, first: undefined, visible: undefined };
  const localEvents = observeRun(testcase.build(seed), window).lines;
  const remoteEvents = runInOtherProcess(testcase.file, seed, window).lines;
  const first = findDivergence(localEvents, remoteEvents);
  return {
    here: localRun,
    there: remoteRun,
    window,
    first,
    visible: findVisibleDivergence(localEvents, remoteEvents),
  };
}

function runInOtherProcess(file: string, seed: number, window: EventRange | undefined): ObservedRun {
  const bounds = window === undefined ? [] : ['--from', `${window.from}`, '--to', `${window.to}`];
  const child = spawnSync(
    process.execPath,
    [programFile(), 'witness', file, '--seed', `${seed}`, ...bounds],
    {
      env: { ...process.env, ...OTHER_ENVIRONMENT },
      maxBuffer: MAX_OUTPUT_BYTES,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  if (child.error !== undefined) throw child.error;
  if (child.status !== 0) throw new Error(`the second process ended with ${child.status}: ${child.stderr}`);
  return JSON.parse(child.stdout) as ObservedRun;
}
