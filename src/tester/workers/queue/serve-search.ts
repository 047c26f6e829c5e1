import { setMaxListeners } from 'node:events';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT } from '../../../base/os/exit-status.ts';
import { UserError } from '../../../base/os/user-error.ts';
import { clearCodeFacts, setMeasuresCoverage, takeCodeNews } from '../../../runner/search/pool/code-facts.ts';
import type { TaskReply } from '../../../runner/search/pool/serve-tasks.ts';
import { createPool } from '../../../runner/search/pool/worker-pool.ts';
import type { Broker } from '../../../runner/search/sweep/queue/broker.ts';
import type { QueueWorkerOptions } from '../../../runner/search/sweep/queue/queue-worker.ts';
import { describeMismatch } from '../../../runner/search/sweep/queue/sweep-registry.ts';
import type { TrialJob } from '../task-workers.ts';
import {
  BEAT_MS,
  listen,
  listSearches,
  type NumberedTask,
  type ProcessReport,
  post,
  type QueuedSearch,
} from './channel.ts';
import { openQueuedTestcase } from './queued-testcases.ts';

const MACHINE = `${hostname()}/${process.pid}`;

type Options = Pick<QueueWorkerOptions, 'build' | 'processes' | 'leaseMs' | 'stop'>;

/** Returns a function that serves the searches that are open, each to its end. */
export function createSearchServer(
  broker: Broker,
  options: Options,
  log: (text: string) => void,
): () => Promise<void> {
  const refused = new Set<string>();
  return async () => {
    const search = (await listSearches(broker)).find(({ id }) => !refused.has(id));
    if (search === undefined) return;
    const refusal = describeMismatch(search.build, options.build) ?? checkScenario(search);
    log(`${search.search} ${search.file} (${search.id})${refusal === undefined ? '' : `: ${refusal}`}`);
    if (refusal === undefined) return serve(broker, search, options);
    refused.add(search.id);
    post(broker, search.id, { process: MACHINE, leaseMs: options.leaseMs, refusal });
  };
}

function checkScenario({ file, hashes }: QueuedSearch): string | undefined {
  const opened = openQueuedTestcase({ file, hashes });
  return typeof opened === 'string' ? opened : undefined;
}

/** Returns a function that loads the testcases of a sweep, or tells the sweep why this machine stays out. */
export function createSweepOpener(
  broker: Broker,
  leaseMs: number,
  log: (text: string) => void,
): QueueWorkerOptions['openSweep'] {
  return ({ id, name, testcases }) => {
    const opened = testcases.map(openQueuedTestcase);
    const refusal = opened.find((one) => typeof one === 'string');
    log(`sweep ${name} (${id})${refusal === undefined ? '' : `: ${refusal}`}`);
    if (refusal === undefined) return opened.filter((one) => typeof one !== 'string');
    post(broker, id, { process: MACHINE, leaseMs, refusal });
    return undefined;
  };
}

async function serve(
  broker: Broker,
  { id, search, file, seed, measuresCoverage = false }: QueuedSearch,
  options: Options,
): Promise<void> {
  const { processes, leaseMs, stop } = options;
  const ending = new AbortController();
  setMaxListeners(0, ending.signal);
  setMeasuresCoverage(measuresCoverage);
  clearCodeFacts();
  const pool = createPool((): TrialJob => ({ search, file, seed }), {
    size: processes,
    signal: ending.signal,
  });
  const beats = pool.map((executor, index) => {
    const report: ProcessReport = { process: `${MACHINE}/${index + 1}`, leaseMs };
    let current: number | undefined;
    listen<NumberedTask>(broker, `${id}:${report.process}`, ending.signal, async ({ number, task }) => {
      current = number;
      const reply = await executor.run(task).then((result) => ({ result }), toErrorReply);
      if (!ending.signal.aborted) post(broker, id, { ...report, number, reply, code: takeCodeNews() });
      current = undefined;
    }).catch(() => ending.abort());
    return () => post(broker, id, { ...report, number: current });
  });
  while (
    !stop.aborted &&
    !ending.signal.aborted &&
    (await listSearches(broker)).some((open) => open.id === id)
  ) {
    for (const beat of beats) beat();
    await sleep(Math.min(BEAT_MS, leaseMs / 3));
  }
  ending.abort();
}

function toErrorReply(error: Error): TaskReply {
  return {
    error: { status: error instanceof UserError ? error.status : EXIT.undecided, message: error.message },
  };
}
