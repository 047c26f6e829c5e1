import type { DigestedEvent, EventRange, RunDigests } from '../../explore/find-divergence.ts';
import { simulate } from '../../hosted/simulate.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { runInMacrotask } from '../../sweep/run-in-macrotask.ts';
import { Recorder } from '../../trace/recorder.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { out } from '../output.ts';
import { loadTestcase } from '../testcase/testcase.ts';
import { formatTraceLine } from '../trace-line.ts';

/**
 * Implements the hidden `witness` command, the second process of `verify`: prints an `ObservedRun` as one
 * line of JSON.
 */
export async function printObservedRun(
  file: string,
  seed: number,
  window: EventRange | undefined,
): Promise<ExitStatus> {
  const testcase = loadTestcase(file);
  const observed = await runInMacrotask(() => observeRun(testcase.build(seed), window));
  out.line(JSON.stringify(observed));
  return EXIT.holds;
}

/** A run's final digest and periodic checkpoint digests, plus the events in a requested window. */
export interface ObservedRun extends RunDigests {
  readonly lines: readonly DigestedEvent[];
}

/**
 * Simulates a scenario for comparison with another process. `window` is a range of event numbers, excluding
 * `from`.
 */
export function observeRun(scenario: Scenario, window: EventRange | undefined): ObservedRun {
  const lines: DigestedEvent[] = [];
  const recorder: Recorder =
    window === undefined
      ? new Recorder()
      : new Recorder({
          onEvent: (event) => {
            const { digest } = recorder;
            // `digest.events` counts the events so far, and so is the 1-based number of this one.
            if (digest.events <= window.from || digest.events > window.to) return;
            lines.push({ event: digest.events, digest: `${digest}`, text: formatTraceLine(event) });
          },
        });
  simulate(scenario, recorder);
  const { digest } = recorder;
  return { digest: `${digest}`, events: digest.events, checkpoints: digest.checkpoints, lines };
}
