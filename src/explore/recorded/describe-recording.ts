import { TIMER_NAMES } from '../../core/timer.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { formatEvent } from '../../trace/format/event.ts';
import type { Recording } from '../explain/recording.ts';
import { formatSegment } from '../explain/segment.ts';
import type { Story } from '../explain/story.ts';
import { describeSurvival } from '../explain/survival.ts';
import { createRenamer } from '../program-names.ts';
import { findFailures } from './find-failures.ts';
import { explainFinding } from './finding-story.ts';
import type { PlayedRun } from './played-run.ts';
import { convertRecording } from './played-run.ts';
import type { RecordedRun } from './recorded-run.ts';

/**
 * Limits how many failures get a story (a step-by-step explanation), since each story scans the whole trace.
 */
const MAX_SCANNED_EVENTS = 4_000_000;

/** The failures of a run with their explanations, or the faults that it survived. */
export type DescribedFindings = Pick<RecordedRun, 'findings' | 'stories'>;

interface RunDescription extends DescribedFindings {
  readonly run: PlayedRun;
  readonly renameNodes: (text: string) => string;
}

/** Describes only the failures of a run, for a summary. Nodes have their user-facing names. */
export function describeFindings(recording: Recording): DescribedFindings {
  const { findings, stories } = describeRun(recording);
  return { findings, stories };
}

/**
 * Precomputes everything that the player displays for a run, including the text of each event.
 * @param scenarioText the text of the scenario file; '' for a run of a real cluster
 */
export function describeRecording(recording: Recording, scenarioText: string): RecordedRun {
  const { run, renameNodes, findings, stories } = describeRun(recording);
  const operations = run.playback.operations.map((bar) => ({ ...bar, text: renameNodes(bar.text) }));
  return {
    playback: { ...run.playback, operations },
    findings,
    stories,
    scenario: scenarioText,
    ...internEventTexts(recording, renameNodes),
  };
}

function describeRun(recording: Recording): RunDescription {
  // `convertRecording` drops the events of long runs. Put them back, so that explaining does not need a
  // rerun.
  const run = { ...convertRecording(recording), events: recording.events };
  const renameNodes = createRenamer(recording.scenario);
  const failures = findFailures(run);
  const maxStories = Math.max(1, Math.floor(MAX_SCANNED_EVENTS / Math.max(1, recording.events.length)));
  const stories = failures.slice(0, maxStories).flatMap((finding) => explainFinding(run, finding) ?? []);
  return {
    run,
    renameNodes,
    findings: {
      // The witness events are left out, since a recorded run already has its stories.
      findings: failures.map(({ events: _, ...finding }) => ({
        ...finding,
        what: renameNodes(finding.what),
        why: renameNodes(finding.why),
      })),
      survival: describeSurvival(run.trace, run.playback.worldEvents),
    },
    stories: stories.map((story) => renameNodesInStory(story, renameNodes)),
  };
}

/** Applies `renameNodes` to all text in a story. */
export function renameNodesInStory(story: Story, renameNodes: (text: string) => string): Story {
  return {
    ...story,
    why: renameNodes(story.why),
    conditions: story.conditions.map(renameNodes),
    lines: story.lines.map((line) => ({ ...line, text: renameNodes(line.text) })),
  };
}

/** Formats every event, and stores each distinct text only once. */
function internEventTexts(
  { events }: Recording,
  renameNodes: (text: string) => string,
): Pick<RecordedRun, 'texts' | 'textOf'> {
  const indexByText = new Map<string, number>();
  const textOf = new Int32Array(events.length);
  events.forEach((event, eventIndex) => {
    const text = formatEventText(event);
    const textIndex = indexByText.get(text) ?? indexByText.size;
    indexByText.set(text, textIndex);
    textOf[eventIndex] = textIndex;
  });
  return { texts: [...indexByText.keys()].map(renameNodes), textOf };
}

function formatEventText(event: TraceEvent): string {
  const text = formatEvent(event, TIMER_NAMES);
  if (!('message' in event) || event.message.kind !== 'guest') return text;
  const segment = formatSegment(event.message.text);
  // The replacement is a function, so that `$` in the segment is not read as a pattern.
  return segment === undefined ? text : text.replace(event.message.text, () => segment);
}
