import { lstatSync } from 'node:fs';
import { resolve } from 'node:path';
import type { CommandPlan } from '../../plan/services.ts';
import { NODE_TEST_HOOK } from '../native/runtime-hooks.ts';

/** Returns the plan of a client that runs the application in its own process. */
export function toTestRunnerPlan(plan: CommandPlan, folder: string): CommandPlan {
  // Jest lists all files of a project, and so would not repeat its run once a search has written a report there.
  const out = lstatSync(resolve(folder, plan.cwd ?? '.', 'out'), { throwIfNoEntry: false });
  const hidden = out === undefined || out.isDirectory() ? { 'out/race': '' } : {};
  return { ...plan, files: { ...hidden, ...plan.files }, runFiles: { ...plan.runFiles, ...NODE_TEST_HOOK } };
}
