import { type Caveat, mergeCaveats } from '../../base/model/caveat.ts';
import type { EventOf } from '../../check/trace/trace-index.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { SKIPPED_SET_UP } from '../../sim/trace/process-note.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';

/** For a run that has failed. Its services may only lack what a set-up client had created before their restart. */
export function listSkippedSetUps({ hosts }: Scenario, events: readonly RareEvent[]): readonly Caveat[] {
  return mergeCaveats(
    events.filter(isSkippedSetUp).map(({ node }) => {
      const client = hosts[hostNumber(node, hosts.length) - 1]?.process?.service;
      const text = `the set-up client ${client} did not run again after its restart; if it must, give it setup: rerun`;
      return { kind: 'warning', subject: text, count: 1, example: text };
    }),
  );
}

export function isSkippedSetUp(event: RareEvent): event is EventOf<'noted'> {
  return event.kind === 'noted' && event.note.kind === 'process-remark' && event.note.text === SKIPPED_SET_UP;
}
