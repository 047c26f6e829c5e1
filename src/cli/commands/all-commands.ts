/** The commands of the program, in the groups and the order in which help lists them. */

import { isCheckout } from '../../base/os/home.ts';
import { printIncidentCommand } from '../../cluster/cli/commands/print-incident.ts';
import { STORE_GROUP, storeCommand } from '../../cluster/cli/commands/store.ts';
import { flowCommand } from '../../tester/cli/commands/flow.ts';
import { initCommand } from '../../tester/cli/commands/init.ts';
import { maelstromCommand } from '../../tester/cli/commands/maelstrom.ts';
import { raceCommand } from '../../tester/cli/commands/race.ts';
import type { Command, CommandGroup } from '../flags.ts';
import { checkCommand } from './check.ts';
import { examplesCommand } from './examples.ts';
import { explainCommand } from './explain.ts';
import { exploreCommand } from './explore.ts';
import { gradeCommand } from './grade.ts';
import { createHelpCommand, schemaCommand } from './help.ts';
import { mutantsCommand } from './mutants.ts';
import { playCommand } from './play.ts';
import { replayCommand } from './replay.ts';
import { runCommand } from './run.ts';
import { shrinkCommand } from './shrink.ts';
import { sweepCommand } from './sweep.ts';
import { observeRunCommand, verifyCommand } from './verify.ts';
import { workerCommand } from './worker.ts';

/** The groups of `--help`, which must fit 50 lines. */
export const FIRST_PAGE_GROUPS: readonly CommandGroup[] = [
  {
    title: 'Run and test',
    commands: [
      runCommand,
      playCommand,
      gradeCommand,
      sweepCommand,
      initCommand,
      flowCommand,
      raceCommand,
      exploreCommand,
      verifyCommand,
      checkCommand,
      maelstromCommand,
      workerCommand,
    ],
  },
  { title: 'Examine a run', commands: [explainCommand, shrinkCommand, replayCommand] },
  {
    title: 'More',
    commands: [examplesCommand, schemaCommand, storeCommand, createHelpCommand(listUsableGroups)],
  },
];

const CHECKOUT_GROUP: CommandGroup = { title: 'In a checkout only', commands: [mutantsCommand] };

export const ALL_GROUPS: readonly CommandGroup[] = [...FIRST_PAGE_GROUPS, STORE_GROUP, CHECKOUT_GROUP];

/** Returns the groups of `help --all`. */
function listUsableGroups(): readonly CommandGroup[] {
  return ALL_GROUPS.filter((group) => group !== CHECKOUT_GROUP || isCheckout());
}

/** Commands that the program starts for itself. No help lists them. */
export const INTERNAL_COMMANDS: readonly Command[] = [printIncidentCommand, observeRunCommand];
