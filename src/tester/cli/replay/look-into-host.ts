/** Implements `replay --exec` and `replay --save`. */

import { isUtf8 } from 'node:buffer';
import { removeTerminalCodes } from '../../../base/lib/terminal-codes.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { quote } from '../../../base/os/quote.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import { err, out, warn } from '../../../cli/output.ts';
import type { ReplayOptions } from '../../../cli/replay/replay.ts';
import type { StoryLine } from '../../../runner/explain/steps/line.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { formatLabeledRows, type LabeledRow } from '../../../runner/report/terminal/table.ts';
import { listHostNames } from '../../../scenario/host-names.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { runOnHost } from '../../services/inspect/run-on-host.ts';
import { type SavedHost, saveHost } from '../../services/inspect/save-host.ts';
import { listGdbArguments } from '../../services/native/inspect/gdb.ts';

export function lookIntoHost(
  scenario: Scenario,
  node: number | undefined,
  step: StoryLine | undefined,
  options: ReplayOptions,
  paint: Paint,
): ExitStatus {
  const names = listHostNames(scenario);
  const stops = step?.stops ?? [];
  const host =
    node ?? (stops.find(({ isLead }) => isLead) ?? stops.find(({ role }) => role) ?? stops[0])?.host ?? 0;
  const name = names[host - 1];
  if (name === undefined) throw badUsage(`name a host with --node; allowed: ${names.join(', ')}`);
  const stop = stops.find((one) => one.host === host) ?? {
    host,
    tick: step?.tick ?? options.until ?? Infinity,
  };
  const warnIfEarly = (tick: number): void => {
    if (tick < stop.tick) warn(`this is the end of the run, at ${tick} ms`);
  };
  if (step !== undefined) warn(`the step: ${step.text}`);
  if (options.save !== undefined) {
    const saved = saveHost(scenario, stop, options.save);
    warnIfEarly(saved.tick);
    out.lines(formatSavedHost(name, saved, paint));
    warn(`warning: secrets are not masked in ${options.save}, so only you can read it; do not publish it`);
  }
  if (options.exec === undefined) return EXIT.ok;
  const { tick, stdout, stderr, failure } = runOnHost(scenario, stop, options.exec);
  warnIfEarly(tick);
  if (stop.call) warn('the command has run after that millisecond; only --save stops within the step');
  const output = Buffer.from(stdout, 'latin1');
  if (!isUtf8(output))
    warn('warning: the output is not text, and is printed with changes; use --save to get a file');
  out.write(removeTerminalCodes(output.toString()));
  err.write(removeTerminalCodes(Buffer.from(stderr, 'latin1').toString()));
  if (failure === undefined) return EXIT.ok;
  warn(`the command has failed on ${name}: ${sanitize(failure)}`);
  return EXIT.failed;
}

function formatSavedHost(
  name: string,
  { tick, isAtCall, isRunning, files, durable, cores }: SavedHost,
  paint: Paint,
): readonly string[] {
  const reason = isRunning ? 'the service runs inside the simulator' : 'the service does not run';
  const commands = cores.map((core) => ['gdb', ...listGdbArguments(core).map(quote)].join(' '));
  const rows: readonly LabeledRow[] = [
    ['files', `${files}, as the program sees them`],
    ['on disk', `${durable}, without what is not synced`],
    ...(cores.length === 0 ? [`none, since ${reason}`] : commands).map((text) => ['core', text] as const),
  ];
  return [
    `${paint.strong(name)} at ${tick} ms, ${isAtCall ? 'in the system call of the step' : 'at the end of that millisecond'}`,
    ...formatLabeledRows(rows, paint),
  ];
}
