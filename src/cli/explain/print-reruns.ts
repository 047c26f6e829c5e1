import { Budget } from '../../base/os/budget.ts';
import type { TraceWitness } from '../../check/trace/witness.ts';
import type { Recording } from '../../runner/explain/recording.ts';
import type { Story } from '../../runner/explain/story.ts';
import { tellFileCalls } from '../../runner/explain/trail/tell-file-calls.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import { formatFileCalls, wrapText } from '../../runner/report/terminal/story.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import { beginReruns, tellReruns } from '../../runner/shrink/reruns/tell-reruns.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { err, out } from '../output.ts';
import { printStacks } from './print-stacks.ts';

const LOG_INTERVAL_MS = 10_000;

/** Returns what to ask before each run of a search. It shows the progress, and says whether time is left. */
export function limitRuns(activity: string, timeMs: number): () => boolean {
  const budget = new Budget(timeMs);
  let log = new Budget(LOG_INTERVAL_MS);
  return () => {
    const text = `  ${activity}: ${Math.ceil(budget.leftMs / 1000)} s left to begin runs`;
    err.showProgress(text);
    if (log.isSpent && !err.isTerminal) err.line(text);
    if (log.isSpent) log = new Budget(LOG_INTERVAL_MS);
    return !budget.isSpent;
  };
}

/** Prints which crashes and lost changes a failure needs. Returns the run up to the last fault that it needs. */
export function printReruns(
  file: string,
  recording: Recording,
  story: Story,
  witness: TraceWitness,
  timeMs: number,
  paint: Paint,
): Scenario {
  const { scenario, events, sockets = [], disks = [] } = recording;
  const run = { scenario, events, sockets, disks, outcome: { ...recording, unreachedGoals: [] } };
  const reruns = beginReruns(run, story.checker, witness, limitRuns('rerunning with one change', timeMs));
  if (reruns === undefined) return scenario;
  const { lines, crash, stop } = tellReruns(reruns);
  err.clearProgress();
  const fileCalls = tellFileCalls(crash ? [crash] : [], createWording(scenario)).filter(
    ({ title }) => !story.fileCalls?.some((shown) => shown.title === title),
  );
  if (lines.length > 0) out.lines(['', `  ${paint.strong('Results of the reruns:')}`]);
  out.lines([
    ...lines.flatMap((line) => wrapText(`– ${line}`, '  ', '    ')),
    ...formatFileCalls({ fileCalls }, paint),
  ]);
  if (stop) printStacks(file, scenario, [{ stops: [stop] }], paint, new Budget(timeMs), `${stop.tick} ms`);
  return reruns.run.scenario;
}
