/**
 * Formats the events that led up to an error, for the `explain` command and for the library's error messages.
 */
import { TIMER_NAMES } from '../../core/timer.ts';
import { findEventsBeforeError } from '../../explore/explain/before-error.ts';
import { formatFault } from '../../explore/explain/format-faults.ts';
import { createRenamer } from '../../explore/program-names.ts';
import type { Paint } from '../../report/terminal/paint.ts';
import { formatEventLine } from '../../report/terminal/replay.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { formatHttpEvent, repeatsOperation } from './http-events.ts';

/** Events that only identify a fault. Their details have to be looked up in the scenario. */
const FAULT_EVENTS: readonly TraceEvent['kind'][] = [
  'fault-installed',
  'fault-removed',
  'clock-changed',
  'disk-changed',
];

/**
 * Reruns a scenario whose custom protocol throws, and formats the last events before the error, one per line.
 */
export function formatLeadUp(scenario: Scenario, maxEvents: number, paint: Paint): readonly string[] {
  return formatEventLines(findEventsBeforeError(scenario, maxEvents), scenario, paint);
}

/**
 * Formats events, one per line. Skips duplicate notes, and events that reset a clock or disk that had no
 * fault.
 */
export function formatEventLines(
  events: readonly TraceEvent[],
  scenario: Scenario,
  paint: Paint,
): readonly string[] {
  const lines = events.flatMap((event) => {
    if (repeatsOperation(event)) return [];
    if (!FAULT_EVENTS.includes(event.kind))
      return [formatEventLine(event, TIMER_NAMES, paint, formatHttpEvent(event, scenario))];
    const text = formatFault(event, scenario);
    return text === undefined ? [] : [formatEventLine(event, TIMER_NAMES, paint, text)];
  });
  return lines.map(createRenamer(scenario));
}
