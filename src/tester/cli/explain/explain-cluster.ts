/** Tells the failure of a cluster: its cut run, what reruns have proved, and the evidence. */

import { Budget } from '../../../base/os/budget.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import { err, out } from '../../../cli/output.ts';
import { identifyRow } from '../../../runner/explain/identity/failures.ts';
import { type Recording, recordRun } from '../../../runner/explain/recording.ts';
import type { StoryLine } from '../../../runner/explain/steps/line.ts';
import { explainFailure, type Story } from '../../../runner/explain/story.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { formatSteps, wrapText } from '../../../runner/report/terminal/story.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import type { JudgedRow } from '../../../runner/run/judge.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { collectEvidence } from '../../services/explain/trail/evidence.ts';
import type { Crash } from '../../services/explain/trail/file-calls.ts';
import { tellFileCalls } from '../../services/explain/trail/tell-file-calls.ts';
import { formatEvidence, formatFileCalls } from '../../services/report/format-story.ts';
import { cutRun, findSuspectTick, showsSymptom, toSymptom } from '../../services/reruns/cut-run.ts';
import { beginReruns, tellReruns } from '../../services/reruns/tell-reruns.ts';
import { limitRuns } from './limit-runs.ts';
import { formatOneStack, printStacks } from './print-stacks.ts';

const RERUN_MS = 120_000;
/** The report of a proved cure fits one screen, with the headline above it and the files below it. */
const [MAX_PROVED_LINES, OUTER_LINES] = [45, 6];
const [PROVED_QUOTES, PROVED_CALLS] = [4, 2];
/** These include a blank line and the title. */
const [MIN_STACK_LINES, USUAL_STACK_LINES] = [5, 7];

export interface FailedRun {
  readonly recording: Recording;
  readonly row: JudgedRow;
  readonly witness: TraceWitness;
}

export type ToldRun = FailedRun & { readonly story: Story };

/**
 * Returns the run that was told, which is a shorter one if it could be cut.
 * @param timeMs the limit of the reruns, and that of the stacks. 0 skips the reruns
 */
export function explainCluster(
  file: string,
  whole: FailedRun,
  timeMs: number | undefined,
  paint: Paint,
): ToldRun {
  const heading = formatFailure(whole.row, whole.witness, paint);
  out.lines(heading);
  const mayRun = timeMs === 0 ? undefined : limitRuns('rerunning with one change', timeMs ?? RERUN_MS);
  const cut = mayRun && cutFailedRun(whole, mayRun);
  const { recording, row, witness } = cut ?? whole;
  const { scenario, events, sockets = [], disks = [] } = recording;
  const story = explainFailure(recording, row, witness);
  const run = { scenario, events, sockets, disks, outcome: { ...recording, unreachedGoals: [] } };
  const reruns = mayRun && beginReruns(run, row.checker, witness, mayRun);
  const proof = reruns && tellReruns(reruns, story.lines);
  err.clearProgress();
  const isAlike = witness.events[0]?.tick === whole.witness.events[0]?.tick;
  const cutLine = `the run also fails without its later faults, so this report shows the shorter run${isAlike ? '' : `: ${witness.why}`}`;
  const results = [...(cut ? [cutLine] : []), ...(proof?.lines ?? [])].flatMap((line) =>
    wrapText(`– ${line}`, '  ', '    '),
  );
  const head = [...(results.length > 0 ? ['', ...results] : []), ''];
  out.lines(head);
  const told = { recording, row, witness, story };
  if (proof?.crash) {
    const room = MAX_PROVED_LINES - OUTER_LINES - heading.length - head.length;
    const stack = formatOneStack(file, scenario, story.lines, proof.stop, paint);
    out.lines(formatProved(told, proof.crash, proof.stepNumbers, stack, room, paint));
  } else {
    out.lines([
      ...formatSteps(story.lines, paint, createWording(scenario)),
      ...formatEvidence(story, paint),
      ...formatFileCalls(story, paint),
    ]);
    printStacks(file, scenario, story.lines, paint, new Budget(timeMs || undefined));
  }
  return told;
}

function formatFailure({ checker, met }: JudgedRow, { why }: TraceWitness, paint: Paint): readonly string[] {
  const text = `${checker} failed${met ? ', as the testcase expects' : ''}: ${why}`;
  return wrapText(text, '  ', '    ').map((line) => paint.bad(line));
}

/**
 * A proved cure leaves little to search for, and the page has the rest. So this leaves out the minor steps, the copies,
 * the hosts' lines and the outer frames, in that order, as far as the room demands.
 */
function formatProved(
  { recording, row, witness, story }: ToldRun,
  crash: Crash,
  provedSteps: readonly number[],
  stack: readonly string[],
  room: number,
  paint: Paint,
): readonly string[] {
  const wording = createWording(recording.scenario);
  const evidence = collectEvidence(recording, row.checker, witness, story.lines, PROVED_QUOTES);
  const calls = formatFileCalls({ fileCalls: tellFileCalls([crash], wording, PROVED_CALLS) }, paint);
  const isMain = ({ weight }: StoryLine, index: number): boolean =>
    weight === 'strong' || provedSteps.includes(index + 1);
  const main = formatSteps(story.lines, paint, wording, isMain);
  const layouts = [
    [...formatSteps(story.lines, paint, wording), ...formatEvidence({ evidence }, paint)],
    [...main, ...formatEvidence({ evidence }, paint)],
    [...main, ...formatEvidence({ evidence: { ...evidence, copies: [] } }, paint)],
  ];
  const rest = room - calls.length;
  const shown =
    layouts.find(({ length }) => length + Math.min(stack.length, USUAL_STACK_LINES) <= rest) ?? main;
  return [...shown, ...calls, ...stack.slice(0, Math.max(MIN_STACK_LINES, rest - shown.length))];
}

/** A finding that names its longer form is already short. */
export function cutFailedRun(
  { recording, row, witness }: FailedRun,
  mayRun: () => boolean,
): FailedRun | undefined {
  const { scenario } = recording;
  const suspectTick = findSuspectTick(recording, row.checker, witness);
  if (suspectTick === undefined || scenario.finding?.unshrunk !== undefined) return undefined;
  const symptom = toSymptom(scenario, row.checker, witness);
  const { fingerprint } = identifyRow(scenario, row, recording);
  const replay = (candidate: Scenario): FailedRun | undefined => {
    const shorter = recordRun(candidate);
    const alike = shorter.judged.rows.find(
      (one) =>
        showsSymptom(candidate, one, symptom) &&
        identifyRow(candidate, one, shorter).fingerprint === fingerprint,
    );
    return alike?.witness && { recording: shorter, row: alike, witness: alike.witness };
  };
  return cutRun(scenario, suspectTick, replay, mayRun);
}
