/** A worker process for the tests of tasks. It does what each task says. */
import { setTimeout as pause } from 'node:timers/promises';
import { UserError } from '../../../../src/base/os/user-error.ts';
import { recordUnit } from '../../../../src/runner/search/pool/code-facts.ts';
import { serveTasks } from '../../../../src/runner/search/pool/serve-tasks.ts';

export interface ScriptedTask {
  readonly runMs?: number;
  readonly error?: Pick<UserError, 'status' | 'message'>;
  /** A file whose first line counts as run. */
  readonly covers?: string;
}

serveTasks(() => ({
  run: async ({ runMs = 0, error, covers }: ScriptedTask) => {
    await pause(runMs);
    if (error !== undefined) throw new UserError(error.status, error.message);
    if (covers !== undefined) recordUnit({ file: covers, line: 1, hasRun: true });
    return process.pid;
  },
}));
