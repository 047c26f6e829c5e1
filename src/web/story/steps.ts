import type { StoryLine } from '../../runner/explain/steps/line.ts';
import { getNodeName, type Playback } from '../../runner/report/recording/playback.ts';

/**
 * Lists the steps of the story tab in the order of the run: the lines that explain the selected failure, the
 * stabilizations, and the crashes. The explanation itself has only the crashes that caused its failure.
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
  const stabilizations = playback.stabilizations.map(({ eventIndex, from, text }) =>
    createStep(eventIndex, from, text),
  );
  return [...explanation, ...crashes, ...stabilizations].sort((a, b) => a.eventIndex - b.eventIndex);
}

function createStep(eventIndex: number, tick: number, text: string): StoryLine {
  return { eventIndex, tick, text, weight: 'plain' };
}
