import { findCauseInLog } from '../../../../check/trace/process-failure.ts';
import { listHostNames } from '../../../../scenario/host-names.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import { sanitizeOutput } from '../../../../sim/trace/format/name.ts';

/** Quotes the error of the first server that has died in a run. */
export function describeDeath(scenario: Scenario, events: readonly RareEvent[]): string | undefined {
  const notes = events.filter((event) => event.kind === 'noted');
  const death = notes.find(({ note }) => note.kind === 'process-threw');
  if (death === undefined) return undefined;
  const cause = findCauseInLog(notes.filter(({ node, tick }) => node === death.node && tick <= death.tick));
  return `${listHostNames(scenario)[death.node - 1]} has died: ${sanitizeOutput(cause.join('; '))}`;
}
