import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { formatCount } from '../../../base/lib/words.ts';
import type { Budget } from '../../../base/os/budget.ts';
import { maskText } from '../../../base/os/secrets.ts';
import { out } from '../../../cli/output.ts';
import { isOfOneThread, type Stop, type StoryLine } from '../../../runner/explain/steps/line.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { readStacks, type Stack } from '../../services/inspect/read-stacks.ts';
import { attemptRerun } from '../../services/reruns/cut-run.ts';

const MAX_FRAMES = 10;
const MAX_FRAME_LENGTH = 150;
/** The frames of the standard libraries of C, C++, Go, Rust and Java, which would push out those of the program. */
const LIBRARY_FRAME =
  /^(?:void )?(?:_|(?:runtime|syscall|internal|os|net|bufio|io|sync|time|fmt|log|java|jdk|sun)[./]|<?(?:std|core|alloc)::)|\((?:\.\.\/sysdeps|\.\/(?:nptl|libio|stdio-common)|\/rustc|library|\/usr\/include)\//;

/** Prints the stacks at the decisive steps of a story. Each takes another run up to its step. */
export function printStacks(
  file: string,
  scenario: Scenario,
  lines: readonly Pick<StoryLine, 'stops'>[],
  paint: Paint,
  budget: Budget,
): void {
  const printed = new Set<string>();
  let reason = 'docs/reference/failures.md#stacks lists the reasons';
  /** The services whose replies are sent by a library alone, such as an HTTP server. Their other replies need no run. */
  const libraryReplies = new Set<string | undefined>();
  for (const [index, { stops = [] }] of lines.entries())
    for (const stop of stops.filter(({ role }) => role !== undefined)) {
      const { service } = scenario.hosts[stop.host - 1]?.process ?? {};
      const isReply = stop.role === 'acknowledgement' || stop.role === 'read';
      if (isReply && libraryReplies.has(service)) continue;
      if (budget.isSpent)
        return out.lines(['', paint.faint('  out of time; to see more stacks, raise --time')]);
      const stacks = readStacks(scenario, stop);
      if (stacks === 'needs gdb')
        return out.lines(['', paint.faint('  to see the stacks at these steps, install gdb')]);
      if (stacks === 'other course') {
        reason = 'the hook that reads the stacks of scripts changes the timing of this run';
        continue;
      }
      const shown = listOwnFrames(file, scenario, stacks, stop);
      if (shown.length === 0 && stacks.some(({ length }) => length > 0)) {
        reason = 'at these steps, the threads run only the code of libraries';
        if (isReply) libraryReplies.add(service);
      }
      if (shown.length === 0) continue;
      out.lines([
        '',
        `  ${paint.strong(`step ${index + 1}`)}: ${formatTitle(scenario, stop)}`,
        ...formatStacks(shown, stop, printed),
      ]);
      for (const frames of shown) printed.add(`${frames}`);
    }
  if (printed.size > 0)
    out.lines([
      '',
      paint.faint('  A stack shows where a step happened. The bug may lie in code that ran earlier.'),
    ]);
  else if (lines.some(({ stops }) => stops?.some(({ role }) => role)))
    out.lines(['', paint.faint(`  no stack could be read; ${reason}`)]);
}

/** Returns the stack of a program whose death has ended the run, as one during the start does. It takes another run. */
export function formatExitStack(
  file: string,
  scenario: Scenario,
  { facts }: CustomProtocolError,
): readonly string[] {
  const { origin: { host, tick } = {}, end, isDeliberate } = facts;
  if (host === undefined || tick === undefined || end === undefined || isDeliberate) return [];
  return formatStack(file, scenario, { host, tick, call: { kind: 'exit' }, role: 'exit' }, '');
}

/** Returns the stack of a proved change or, if that has none, the one of the last step that has any. */
export function formatOneStack(
  file: string,
  scenario: Scenario,
  lines: readonly StoryLine[],
  proved: Stop | undefined,
  paint: Paint,
): readonly string[] {
  const stops = lines.flatMap(({ stops = [] }, index) =>
    stops.flatMap((stop) => (stop.role && isOfOneThread(stop) ? { stop, label: `step ${index + 1}` } : [])),
  );
  for (const { stop, label } of [
    ...(proved ? [{ stop: proved, label: `${proved.tick} ms` }] : []),
    ...stops.slice(-1),
  ]) {
    const stack = formatStack(file, scenario, stop, `${paint.strong(label)}: `);
    if (stack.length > 0) return ['', ...stack];
  }
  return [];
}

function formatStack(file: string, scenario: Scenario, stop: Stop, prefix: string): readonly string[] {
  const stacks = attemptRerun(() => readStacks(scenario, stop)) ?? [];
  if (stacks === 'needs gdb') return [`  to see ${formatTitle(scenario, stop)}, install gdb`];
  const shown = stacks === 'other course' ? [] : listOwnFrames(file, scenario, stacks, stop);
  return shown.length === 0
    ? []
    : [`  ${prefix}${formatTitle(scenario, stop)}`, ...formatStacks(shown, stop, new Set())];
}

function formatTitle(scenario: Scenario, { host, role }: Stop): string {
  const name = createWording(scenario).name(host);
  return role === 'hang' || role === 'refusal'
    ? `the stacks of ${name}, which does not ${role === 'hang' ? 'respond' : 'serve'}`
    : `the stack of ${name} at the ${role}`;
}

function listOwnFrames(
  file: string,
  { hosts }: Scenario,
  stacks: readonly Stack[],
  stop: Stop,
): readonly Stack[] {
  const plan = hosts[stop.host - 1]?.process;
  const folder = resolve(dirname(file), (plan?.command !== undefined && plan.cwd) || '.');
  return chooseFrames(stacks).map((frames) => frames.map((frame) => relocate(frame, folder)));
}

/** Threads without a frame of the program are left out. */
function chooseFrames(stacks: readonly Stack[]): readonly Stack[] {
  return stacks.flatMap((frames) => {
    const first = frames.findIndex(isOwn);
    // The call into the library says what the thread does.
    return first < 0 ? [] : [frames.filter((frame, index) => index === first - 1 || isOwn(frame))];
  });
}

/** Threads with the same stack share an entry. Without those of other hosts, the few that differ stand out. */
function formatStacks(stacks: readonly Stack[], stop: Stop, printed: ReadonlySet<string>): readonly string[] {
  const fresh = stacks.filter((frames) => !printed.has(`${frames}`));
  if (fresh.length === 0) return ['      the same as above'];
  const knownCount = stacks.length - fresh.length;
  return [
    ...[...Map.groupBy(fresh, String).values()].flatMap((alike) => [
      ...(!isOfOneThread(stop) ? [`    ${formatCount(alike.length, 'thread')}:`] : []),
      ...(alike[0] ?? []).slice(0, MAX_FRAMES).map((frame) => `      ${formatFrame(frame)}`),
    ]),
    ...(knownCount > 0 ? [`    ${formatCount(knownCount, 'more thread')}, the same as above`] : []),
  ];
}

/** Makes a path that counts from `folder` count from the working folder. */
function relocate(frame: string, folder: string): string {
  return frame.replace(/(?<=^|\()[^/(][^(]*?(?=:\d+\)?$)/, (path) =>
    existsSync(resolve(folder, path)) ? relative('.', resolve(folder, path)) : path,
  );
}

function isOwn(frame: string): boolean {
  return !LIBRARY_FRAME.test(frame) || /^\S+:\d+$/.test(frame);
}

/** A long name loses its middle, so that the source line stays. */
function formatFrame(frame: string): string {
  const text = maskText(frame.replace(`(${process.cwd()}/`, '('));
  return sanitize(
    text.length <= MAX_FRAME_LENGTH
      ? text
      : `${text.slice(0, MAX_FRAME_LENGTH / 2)}…${text.slice(-MAX_FRAME_LENGTH / 2)}`,
  );
}
