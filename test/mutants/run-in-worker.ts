import { Worker } from 'node:worker_threads';
import type { Finding, Job } from './worker.ts';

/** A mutant may loop for ever. */
const SILENCE_TIMEOUT_MS = 120_000;

/**
 * Runs a script in a worker until it ends, `isEnough` accepts a finding, or it is silent for too long.
 * @returns its findings; the last one is `lost` if it crashed or hung
 */
export function runInWorker(
  script: string,
  job: Job,
  isEnough: (finding: Finding) => boolean,
): Promise<readonly Finding[]> {
  return new Promise((resolve) => {
    const findings: Finding[] = [];
    const worker = new Worker(script, { eval: true, workerData: job });
    let timeout = setTimeout(giveUp, SILENCE_TIMEOUT_MS);
    function finish(last?: Finding): void {
      clearTimeout(timeout);
      if (last !== undefined) findings.push(last);
      worker.removeAllListeners();
      void worker.terminate().then(() => resolve(findings));
    }
    function giveUp(): void {
      finish({ kind: 'lost', reason: 'it hangs' });
    }
    worker.on('message', (finding: Finding) => {
      clearTimeout(timeout);
      timeout = setTimeout(giveUp, SILENCE_TIMEOUT_MS);
      findings.push(finding);
      if (isEnough(finding)) finish();
    });
    worker.on('error', (error) => finish({ kind: 'lost', reason: error.message }));
    worker.on('exit', () => finish());
  });
}
