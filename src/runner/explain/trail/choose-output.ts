/** Chooses the few lines of the hosts' output that may say why a value is gone. They are hints, and decide nothing. */

import { readLogRecord } from '../../../base/lib/error-cause.ts';
import { toPlainText } from '../../../base/lib/terminal-codes.ts';
import { sanitize, shorten } from '../../../sim/trace/format/name.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { createWording } from '../../run/create-wording.ts';
import type { Place, WatchedRun } from './sighting.ts';
import type { RankedStep } from './tell-trail.ts';

const MAX_LINES = 2;
const MAX_LINE_LENGTH = 130;
/** Words that programs use when they give up data, and then those for any trouble. */
const TELLING_WORDS = [
  /roll(?:ing |ed )?back|truncat|corrupt|discard|full resync|flushing old|missing|\blost \d/i,
  /\b(?:fatal|panic|error|err|warn|warning|wrn)\b/i,
];

/** Returns lines that these hosts print within the span, and that are unlike all that their host has printed before. */
export function chooseOutput(
  { events, scenario }: WatchedRun,
  hosts: ReadonlySet<number>,
  from: Place,
  to: Place,
): readonly RankedStep[] {
  const { name } = createWording(scenario);
  const shapes = new Set<string>();
  const candidates: RankedStep[] = [];
  for (const [eventIndex, event] of events.slice(0, to.eventIndex).entries()) {
    if (event.kind !== 'noted' || event.note.kind !== 'said') continue;
    const isOfInterest = eventIndex > from.eventIndex;
    if (isOfInterest && !hosts.has(hostNumber(event.node, scenario.hosts.length))) continue;
    const message = toPlainText(readLogRecord(event.note.text));
    const shape = `${event.node} ${message.replace(/\w*\d\w*/g, '#')}`;
    const level = TELLING_WORDS.findIndex((words) => words.test(message));
    if (isOfInterest && level >= 0 && !shapes.has(shape)) {
      const text = `${name(event.node)} prints: ${sanitize(shorten(message, MAX_LINE_LENGTH))}`;
      candidates.push({ tick: event.tick, eventIndex, text, rank: 3 + level });
    }
    shapes.add(shape);
  }
  return candidates.sort((a, b) => a.rank - b.rank).slice(0, MAX_LINES);
}
