/** Formats the events that led up to an error, for `explain` and for the library's error messages. */

import { findEventsBeforeError } from '../../../runner/explain/before-error.ts';
import { formatFault } from '../../../runner/explain/steps/format-faults.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { formatEventLine } from '../../../runner/report/terminal/replay.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import { describeEvent } from '../../../runner/run/trace.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { runsServices } from '../../scenario/runs-services.ts';
import { observeRun } from '../explain/observe-run.ts';
import { describeTraffic } from '../explain/traffic/describe-traffic.ts';
import { tellTraffic } from '../explain/traffic/traffic-story.ts';
import { formatTrafficStory } from './traffic-story.ts';

/** Events that only identify a fault. Their details have to be looked up in the scenario. */
const FAULT_EVENTS: readonly TraceEvent['kind'][] = [
  'fault-installed',
  'fault-removed',
  'clock-changed',
  'disk-changed',
];

/** Reruns a scenario whose custom protocol throws, and formats the last events before the error. */
export function formatLeadUp(scenario: Scenario, maxEvents: number, paint: Paint): readonly string[] {
  if (runsServices(scenario)) return formatLastTraffic(scenario, paint);
  return formatEvents(findEventsBeforeError(scenario, maxEvents), scenario, paint);
}

/**
 * Reruns services, and formats the requests and statements before an error.
 * @param testError the message of a test's error, if the run itself has none
 */
export function formatLastTraffic(scenario: Scenario, paint: Paint, testError = ''): readonly string[] {
  const run = observeRun(scenario);
  const message = run.outcome instanceof Error ? run.outcome.message : testError;
  return formatTrafficStory(tellTraffic(describeTraffic(run, message)), paint);
}

/** Formats one line per event. Skips the reset of a clock or disk that had no fault. */
export function formatEvents(
  events: readonly TraceEvent[],
  scenario: Scenario,
  paint: Paint,
): readonly string[] {
  const wording = createWording(scenario);
  return events.flatMap((event) => {
    const text = FAULT_EVENTS.includes(event.kind)
      ? formatFault(event, scenario)
      : describeEvent(event, wording);
    return text === undefined ? [] : [formatEventLine(event, paint, text)];
  });
}
