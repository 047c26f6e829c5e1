/** Formats the events that led up to an error, for `explain` and for the library's error messages. */

import type { Scenario } from '../../../scenario/scenario.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { findEventsBeforeError } from '../../explain/before-error.ts';
import { formatFault } from '../../explain/steps/format-faults.ts';
import { createWording } from '../../run/create-wording.ts';
import { describeEvent } from '../../run/trace.ts';
import type { Paint } from './paint.ts';
import { formatEventLine } from './replay.ts';

/** Events that only identify a fault. Their details have to be looked up in the scenario. */
const FAULT_EVENTS: readonly TraceEvent['kind'][] = [
  'fault-installed',
  'fault-removed',
  'clock-changed',
  'disk-changed',
];

/** Reruns a scenario whose custom protocol throws, and formats the last events before the error. */
export function formatLeadUp(scenario: Scenario, maxEvents: number, paint: Paint): readonly string[] {
  return (
    scenario.system?.code?.explainer.formatLeadUp(scenario) ??
    formatEvents(findEventsBeforeError(scenario, maxEvents), scenario, paint)
  );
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
