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

/** Time zone and language of the second process: 12:45 ahead of UTC, and Turkish, where the lower case of I is not i. */
const OTHER_ENVIRONMENT = { TZ: 'Pacific/Chatham', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' };
const MAX_OUTPUT_BYTES = 1 << 28;

/**
 * Runs a testcase here and in a second process. If the digests differ, it finds the first event that does.
 * @param requestedSeed the seed; undefined: that of the testcase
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
    InternalError.guard(command, () => compare(testcase, seed)),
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

function compare(testcase: Testcase, seed: number): Verification {
  const ownRun = observeRun(testcase.build(seed), undefined);
  const otherProcessRun = runInOtherProcess(testcase.file, seed, undefined);
  const window = findDivergingRange(ownRun, otherProcessRun);
  if (window === undefined)
    return { here: ownRun, there: otherProcessRun, window, first: undefined, visible: undefined };
  const localEvents = observeRun(testcase.build(seed), window).lines;
  const remoteEvents = runInOtherProcess(testcase.file, seed, window).lines;
  const first = findDivergence(localEvents, remoteEvents);
  return {
    here: ownRun,
    there: otherProcessRun,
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
