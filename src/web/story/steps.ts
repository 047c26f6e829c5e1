import { formatCount } from '../../base/lib/words.ts';
import { groupBy } from '../../check/collections.ts';
import type { StoryLine } from '../../runner/explain/steps/line.ts';
import { getKindCode } from '../../runner/report/recording/event-log.ts';
import { getNodeName, type Playback } from '../../runner/report/recording/playback.ts';

/**
 * Lists the steps of the story tab in the order of the run: the lines that explain the selected failure, the
 * stabilizations, the crashes and the removals that follow them. The explanation itself has only the crashes that caused its failure.
 */
export function listSteps(explanation: readonly StoryLine[], playback: Playback): readonly StoryLine[] {
  const explained = new Set(explanation.map(({ eventIndex }) => eventIndex));
  const crashes = playback.worldEvents
    .filter(({ at }) => !explained.has(at))
    .flatMap(({ at, event }) =>
      event.kind === 'host-crashed'
        ? [createStep(at, event.tick, `${getNodeName(playback, event.node)} crashes`)]
        : [],
    );
  const removals = listRemovals(playback).filter(({ eventIndex }) => !explained.has(eventIndex));
  const stabilizations = playback.stabilizations.map(({ eventIndex, from, text }) =>
    createStep(eventIndex, from, text),
  );
  return [...explanation, ...crashes, ...removals, ...stabilizations].sort(
    (a, b) => a.eventIndex - b.eventIndex,
  );
}

/** Returns one step for all removals of a node while it is down. It stands at the first of them. */
function listRemovals(playback: Playback): readonly StoryLine[] {
  const { log, worldEvents } = playback;
  const code = getKindCode('member-removed');
  const rows: number[] = [];
  for (let row = log.kind.indexOf(code); row >= 0; row = log.kind.indexOf(code, row + 1)) rows.push(row);
  const rowsByMember = groupBy(rows, (row) => log.peer[row]);
  return worldEvents.flatMap(({ at, event }) => {
    if (event.kind !== 'host-crashed') return [];
    const restart = worldEvents.find(
      (later) => later.at > at && later.event.kind === 'host-started' && later.event.node === event.node,
    );
    const removals =
      rowsByMember.get(event.node)?.filter((row) => row > at && row < (restart?.at ?? Infinity)) ?? [];
    const [first] = removals;
    if (first === undefined) return [];
    const [from = 0, to = 0] = [log.tick[first], log.tick[removals.at(-1) ?? first]];
    const removers = formatCount(
      new Set(removals.map((row) => log.node[row])).size,
      'node removes',
      'nodes remove',
    );
    return createStep(
      first,
      from,
      `${removers} ${getNodeName(playback, event.node)} as a member${to > from ? `, the last at tick ${to}` : ''}`,
    );
  });
}

function createStep(eventIndex: number, tick: number, text: string): StoryLine {
  return { eventIndex, tick, text, weight: 'plain' };
}
