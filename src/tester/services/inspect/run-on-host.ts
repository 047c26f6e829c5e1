import { must } from '../../../base/lib/assert.ts';
import { LIMITS } from '../../../base/lib/limits.ts';
import { quote } from '../../../base/os/quote.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import type { Stop } from '../../../runner/explain/steps/line.ts';
import { listHostNames } from '../../../scenario/host-names.ts';
import { isTraced } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { isRunning } from '../../../sim/world/host.ts';
import { type StoppedRun, visitStop } from './stopped-run.ts';

export interface CommandResult {
  /** When the command began. */
  tick: number;
  /** With one byte in each character. */
  stdout: string;
  stderr: string;
  /** Undefined if it has succeeded. */
  failure: string | undefined;
}

const TIMEOUT_MS = 30_000;

/**
 * Runs a line of the shell on a host, after the tick of a stop. Servers need time to answer, so the clock goes on. But the
 * clients are paused and the scenario plays no further act, so that the state stays that of the stop as far as it can.
 */
export function runOnHost(scenario: Scenario, { host: number, tick }: Stop, line: string): CommandResult {
  const name = listHostNames(scenario)[number - 1];
  if (!isTraced(must(scenario.hosts[number - 1]?.process, 'a service')))
    throw badUsage(
      `--exec needs a host with real programs, and ${name} runs inside the simulator; use --save, or give its service a command such as node FILE`,
    );
  const result: CommandResult = { tick, stdout: '', stderr: '', failure: undefined };
  const afterTick = ({ world, host, play }: StoppedRun): void => {
    result.tick = world.now - 1;
    if (!isRunning(host))
      throw badUsage(
        `${name} has no power at ${result.tick} ms; choose another time, or use --save for its files`,
      );
    result.failure = `it did not end within ${TIMEOUT_MS / 1000} simulated seconds${host.state === 'paused' ? `, and the service of ${name} is paused` : ''}`;
    let deadline = world.now + TIMEOUT_MS;
    const onEnd = (failure: string | undefined): void => {
      if (deadline > 0) result.failure = failure;
      deadline = 0;
    };
    const onOutput = (bytes: string, isError: boolean): void => {
      if (result.stdout.length + result.stderr.length + bytes.length > LIMITS.response)
        onEnd(`more than ${LIMITS.response >> 20} MiB of output`);
      if (deadline > 0) result[isError ? 'stderr' : 'stdout'] += bytes;
    };
    const start = (): void => {
      for (const client of world.liveHosts()) {
        if (!client.runsWorkload && scenario.hosts[client.number - 1]?.process?.role !== 'client') continue;
        client.state = 'paused';
        world.hosting.processes?.updatePaused(client);
      }
      world.callNode(host, (node, now) =>
        node.runCommand(now, `/bin/sh -c ${quote(`exec </dev/null; ${line}`)}`, onEnd, { onOutput }),
      );
    };
    const playTick = (): void => {
      if (world.now === result.tick + 1) start();
      world.processDueEvents();
      world.advance();
    };
    play(playTick, () => world.now >= deadline);
  };
  visitStop(scenario, { host: number, tick }, { afterTick });
  return result;
}
