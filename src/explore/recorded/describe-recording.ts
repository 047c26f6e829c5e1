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

/** Maximum number of events to scan across all stories of a run, since each story scans the whole run. */
const STORY_EVENTS = 4_000_000;

/** What went wrong in a run, or which faults it survived. */
export type DescribedFindings = Pick<RecordedRun, 'findings' | 'stories'>;

interface Described extends DescribedFindings {
  readonly run: PlayedRun;
  readonly named: (text: string) => string;
}

/** Describes what went wrong in a run, with the names that users know its nodes by. Enough for a summary. */
export function describeFindings(recording: Recording): DescribedFindings {
  const { findings, stories } = describe(recording);
  return { findings, stories };
}

/**
 * Describes everything that the page displays for a run, including the text of each event.
 * @param scenario the run as a testcase file; '' for a run of a real cluster
 */
export function describeRecording(recording: Recording, scenario: string): RecordedRun {
  const { run, named, findings, stories } = describe(recording);
  const operations = run.playback.operations.map((bar) => ({ ...bar, text: named(bar.text) }));
  return {
    playback: { ...run.playback, operations },
    findings,
    stories,
    scenario,
    ...numberTexts(recording, named),
  };
}

function describe(recording: Recording): Described {
  // `convertRecording` leaves out the events of long runs, and stories would then need another run.
  const run = { ...convertRecording(recording), events: recording.events };
  const named = createRenamer(recording.scenario);
  const failures = findFailures(run);
  const max = Math.max(1, Math.floor(STORY_EVENTS / Math.max(1, recording.events.length)));
  const stories = failures.slice(0, max).flatMap((finding) => explainFinding(run, finding) ?? []);
  return {
    run,
    named,
    findings: {
      findings: failures.map(({ events: _, ...finding }) => ({
        ...finding,
        what: named(finding.what),
        why: named(finding.why),
      })),
      survival: describeSurvival(run.trace, run.playback.worldEvents),
    },
    stories: stories.map((story) => renameNodesInStory(story, named)),
  };
}

/** Replaces n1, n2 … by the names that users know. */
export function renameNodesInStory(story: Story, named: (text: string) => string): Story {
  return {
    ...story,
    why: named(story.why),
    conditions: story.conditions.map(named),
    lines: story.lines.map((line) => ({ ...line, text: named(line.text) })),
  };
}

function numberTexts(
  { events }: Recording,
  named: (text: string) => string,
): Pick<RecordedRun, 'texts' | 'textOf'> {
  const numbers = new Map<string, number>();
  const textOf = new Int32Array(events.length);
  events.forEach((event, at) => {
    const text = formatEventText(event);
    const number = numbers.get(text) ?? numbers.size;
    numbers.set(text, number);
    textOf[at] = number;
  });
  return { texts: [...numbers.keys()].map(named), textOf };
}

function formatEventText(event: TraceEvent): string {
  const text = formatEvent(event, TIMER_NAMES);
  if (!('message' in event) || event.message.kind !== 'guest') return text;
  const segment = formatSegment(event.message.text);
  return segment === undefined ? text : text.replace(event.message.text, () => segment);
}
