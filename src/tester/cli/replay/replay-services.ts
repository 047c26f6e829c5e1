import type { ExitStatus } from '../../../base/os/exit-status.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import type { OpenedRun } from '../../../cli/open-run.ts';
import { choosePaint } from '../../../cli/paint.ts';
import {
  checkKinds,
  findNode,
  printRun,
  type ReplayOptions,
  simulateAndCollect,
} from '../../../cli/replay/replay.ts';
import { runGuarded } from '../../../runner/open/internal-error.ts';
import { formatRunCommand } from '../../../runner/open/run-command.ts';
import { listHostNames } from '../../../scenario/host-names.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { findStep } from './find-step.ts';
import { lookIntoHost } from './look-into-host.ts';

/** Implements `replay` for services, which can also stop at a step of the story, and look into a host. */
export async function replayServices(run: OpenedRun, options: ReplayOptions): Promise<ExitStatus> {
  const { scenario } = run;
  checkKinds(options);
  const command = formatRunCommand(run, scenario.seed, 'replay');
  const node = findHost(options.node, scenario);
  const step = await runGuarded(command, () =>
    options.step === undefined ? undefined : findStep(scenario, options.step, options.checker),
  );
  if ((options.exec ?? options.save) === undefined)
    return printRun(run, { ...options, until: step?.tick ?? options.until }, node);
  // This warns if the programs have changed since the run was saved.
  if (run.saved !== undefined)
    await runGuarded(command, () => simulateAndCollect(run, { ...options, node, until: 0 }, []));
  const paint = await choosePaint(options.color);
  return runGuarded(command, () => lookIntoHost(scenario, node, step, options, paint));
}

export function findHost(name: string | undefined, scenario: Scenario): number | undefined {
  const names = listHostNames(scenario);
  // Services have names, so a list of them helps more than "not an integer".
  if (name !== undefined && !names.includes(name) && !/^n?\d+$/.test(name))
    throw badUsage(`--node is '${name}'; allowed: ${names.join(', ')}`);
  return findNode(name, names);
}
