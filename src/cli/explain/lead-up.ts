/** Formats the events that led up to an error, for `explain` and for the errors of the library. */
import { TIMER_NAMES } from '../../core/timer.ts';
import { findEventsBeforeError } from '../../explore/explain/before-error.ts';
import { formatFault } from '../../explore/explain/format-faults.ts';
import { createRenamer } from '../../explore/program-names.ts';
import type { Paint } from '../../report/terminal/paint.ts';
import { formatEventLine } from '../../report/terminal/replay.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { formatHttpEvent, repeatsOperation } from './http-events.ts';

/** Kinds of events that only name a fault. Its details are in the scenario. */
const FAULT_EVENTS: readonly TraceEvent['kind'][] = [
  'fault-installed',
  'fault-removed',
  'clock-changed',
  'disk-changed',
];

/** Formats the last events before an error of a custom protocol, a line each. */
export function formatLeadUp(scenario: Scenario, maxEvents: number, paint: Paint): readonly string[] {
  return formatEventLines(findEventsBeforeError(scenario, maxEvents), scenario, paint);
}

/** Formats events, a line each. Events that heal a clock or disk without a fault are left out. */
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
