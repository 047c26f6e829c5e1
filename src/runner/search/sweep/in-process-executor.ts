import type { Executor } from './backlog.ts';
import { type RunSeed, runBatch } from './worker.ts';

/**
 * Creates an executor that runs all batches in this process, for protocols that cannot be sent to workers. It
 * yields to the event loop after each progress report.
 */
export function createInProcessExecutor(run: RunSeed): Executor {
  return (backlog, onResult) => {
    let isStopped = false;
    const runAll = async (): Promise<void> => {
      while (!isStopped) {
        const assignment = backlog.take();
        if (assignment === undefined) return;
        await runBatch(assignment.batch, run, {
          send: (report) => {
            if (report.kind === 'ran' && !isStopped) onResult(report.result, report.durationMs);
          },
        });
      }
    };
    return {
      ended: runAll(),
      stop: () => {
        isStopped = true;
      },
    };
  };
}
