/** Chooses the few lines of the hosts' output that may say why a value is gone. They are hints, and decide nothing. */

import { readLogRecord } from '../../../base/lib/error-cause.ts';
import { toPlainText } from '../../../base/lib/terminal-codes.ts';
import { maskVaryingWords } from '../../../base/lib/varying-words.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { formatLogLine } from '../../../sim/trace/process-note.ts';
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

type Hint = Readonly<{ node: number; message: string; level: number }>;

/** Returns the best hints that these hosts print within the span. */
export function chooseOutput(
  { events, scenario }: WatchedRun,
  hosts: ReadonlySet<number>,
  from: Place,
  to: Place,
): readonly RankedStep[] {
  const { name } = createWording(scenario);
  const findHint = createHintFinder();
  const candidates: RankedStep[] = [];
  for (const [eventIndex, event] of events.slice(0, to.eventIndex).entries()) {
    const hint = findHint(event);
    if (hint === undefined || eventIndex <= from.eventIndex) continue;
    if (!hosts.has(hostNumber(hint.node, scenario.hosts.length))) continue;
    const text = `${name(hint.node)} prints: ${shorten(hint.message, MAX_LINE_LENGTH)}`;
    candidates.push({
      tick: event.tick,
      eventIndex,
      text,
      rank: 3 + hint.level,
      stops: [{ host: hostNumber(hint.node, scenario.hosts.length), tick: event.tick }],
    });
  }
  return candidates.sort((a, b) => a.rank - b.rank).slice(0, MAX_LINES);
}

/** Returns a filter that drops the output which the story of this witness cannot use, since a log may exceed memory. */
export function createOutputFilter({ events, node }: TraceWitness): (event: TraceEvent) => boolean {
  const quoted = new Set(events.map((event) => event.kind === 'noted' && formatLogLine(event.note)));
  const findHint = createHintFinder();
  const stoppedNodes = new Set<number>();
  return (event) => {
    if (event.kind !== 'noted') return true;
    if (readFaultChange(event)?.begins?.kind === 'stopped') stoppedNodes.add(event.node);
    if (event.note.kind !== 'said') return true;
    // The first line after a stop shows that the process runs again.
    return (
      stoppedNodes.delete(event.node) ||
      findHint(event) !== undefined ||
      event.node === node ||
      quoted.has(event.note.text)
    );
  };
}

/** A hint is a line with telling words that differs in more than numbers from the earlier lines of its node. */
function createHintFinder(): (event: TraceEvent) => Hint | undefined {
  const shapes = new Set<string>();
  return (event) => {
    if (event.kind !== 'noted' || event.note.kind !== 'said') return undefined;
    const message = toPlainText(readLogRecord(event.note.text));
    const level = TELLING_WORDS.findIndex((words) => words.test(message));
    if (level < 0) return undefined;
    const shape = `${event.node} ${maskVaryingWords(message)}`;
    if (shapes.has(shape)) return undefined;
    shapes.add(shape);
    return { node: event.node, message, level };
  };
}
