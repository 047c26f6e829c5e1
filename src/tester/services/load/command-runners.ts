import { assert } from '../../../base/lib/assert.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { ProgramError } from '../../../systems/process/program-error.ts';
import type { ProcessPlan } from '../../plan/services.ts';
import { getDefaultLimits } from '../native/program-plan.ts';
import { ServerRunner } from '../native/server-runner.ts';

/** Commands compute in real time and have their own timeouts, so the watchdog of a run gives them this many default steps. */
const COMMAND_STEP_COUNT = 3;

/** The runners of a scenario's commands. Hosts share one unless placeholders make their plans differ. */
export class CommandRunners {
  /** The real time that a tick may take for the sake of commands. */
  readonly extraTimeMs: number;
  readonly #folder: string;
  readonly #runners = new Map<string, ServerRunner>();

  /** @throws UserError if a program does not exist */
  constructor(folder: string, plans: readonly ProcessPlan[]) {
    this.#folder = folder;
    const commands = plans.filter((plan) => plan.command !== undefined);
    const ownTimeouts = commands.map(({ limits }) => 1000 * (limits?.cpuSeconds ?? 0));
    const defaultMs = COMMAND_STEP_COUNT * getDefaultLimits().stepMs;
    this.extraTimeMs = commands.length === 0 ? 0 : ownTimeouts.reduce((a, b) => a + b, defaultMs);
    try {
      // A program whose name or folders have a placeholder is only known for a host.
      for (const plan of commands)
        if (!/^\S*\$\{/.test(plan.command) && !`${plan.cwd} ${plan.volumes}`.includes('${')) this.get(plan);
    } catch (error) {
      throw error instanceof ProgramError ? badInput(error.message) : error;
    }
  }

  dropSnapshots(): void {
    for (const runner of this.#runners.values()) runner.dropSnapshots();
  }

  get(plan: ProcessPlan): ServerRunner {
    assert(plan.command !== undefined, 'no command for', plan.service);
    return this.#runners.getOrInsertComputed(
      JSON.stringify(plan),
      () => new ServerRunner(plan, this.#folder),
    );
  }
}
