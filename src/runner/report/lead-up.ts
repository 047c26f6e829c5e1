/** Formats the events that led up to an error, for `explain` and for the library's error messages. */

import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { findEventsBeforeError } from '../explain/before-error.ts';
import { formatFault } from '../explain/format-faults.ts';
import { createRenamer } from '../run/program-names.ts';
import { formatHttpEvent, isDuplicateNote } from './http-events.ts';
import type { Paint } from './terminal/paint.ts';
import { formatEventLine } from './terminal/replay.ts';

/** Events that only identify a fault. Their details have to be looked up in the scenario. */
const FAULT_EVENTS: readonly TraceEvent['kind'][] = [
  'fault-installed',
  'fault-removed',
  'clock-changed',
  'disk-changed',
];

/** Reruns a scenario whose custom protocol throws, and formats the last events before the error. */
export function formatLeadUp(scenario: Scenario, maxEvents: number, paint: Paint): readonly string[] {
  return formatEvents(findEventsBeforeError(scenario, maxEvents), scenario, paint);
}

/** Formats one line per event. Skips duplicates, and the reset of a clock or disk that had no fault. */
export function formatEvents(
  events: readonly TraceEvent[],
  scenario: Scenario,
  paint: Paint,
): readonly string[] {
  const lines = events.flatMap((event) => {
    if (isDuplicateNote(event)) return [];
    const isFault = FAULT_EVENTS.includes(event.kind);
    // Replaces the event's default description, unless it is undefined.
    const description = isFault ? formatFault(event, scenario) : formatHttpEvent(event, scenario);
    return isFault && description === undefined ? [] : [formatEventLine(event, paint, description)];
  });
  // Show hosts under the names that the user knows, such as shop1 instead of n1.
  return lines.map(createRenamer(scenario));
}
