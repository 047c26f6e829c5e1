import { once } from 'node:events';
import { writeSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { Worker } from 'node:worker_threads';
import { EXIT } from '../../base/os/exit-status.ts';
import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { redirectNotes, withoutSnapshots } from '../../systems/native/snapshot/host-snapshots.ts';
import { prepareTestcase } from '../open/load.ts';
import type { TestcaseText } from '../open/testcase.ts';
import { MEASURE_VARIABLE } from '../open/with-failover.ts';
import { FAILOVER_SEED, measureFailover } from '../run/recovery/measure-failover.ts';
import { createSeedRunner } from '../search/sweep/seed-runner.ts';
import {
  handleShrinkRequest,
  type ShrinkRequest,
  type ShrinkResult,
} from '../search/sweep/shrink-in-worker.ts';
import { serveRequests, type WorkerReport, type WorkerRequest } from '../search/sweep/worker.ts';
import { handleTaskRequest, type TaskReply, type TaskRequest } from './task-workers.ts';

/** Main function of a process spawned by a search or by `worker`: serves requests until its parent is gone. */
export async function runSweepWorker(): Promise<never> {
  if (process.env[MEASURE_VARIABLE] !== undefined) return printFailover();
  const send = process.send?.bind(process);
  if (send === undefined) throw badUsage('sweep-worker is internal; the commands sweep and worker start it');
  exitWithParent();
  // Ctrl-C signals the whole process group, but the parent decides when workers stop.
  process.on('SIGINT', () => {});
  const channel = {
    // `null` says that shrinking found nothing. Send errors are ignored: a dead parent causes `disconnect`.
    send: (report: WorkerReport | ShrinkResult | TaskReply | null) =>
      void send(report, undefined, undefined, () => {}),
    onRequest: (handle: (request: WorkerRequest) => void) =>
      process.on('message', (request: WorkerRequest | ShrinkRequest | TaskRequest) => {
        if (request.kind === 'shrink') channel.send(handleShrinkRequest(request));
        else if (request.kind === 'task') void handleTaskRequest(request).then(channel.send);
        else handle(request);
      }),
  };
  serveRequests(channel, (texts, checksSetUp) => {
    redirectNotes((text) => channel.send({ kind: 'noted', text }));
    const testcases = texts.map((text) => prepareTestcase(text));
    return createSeedRunner(testcases, { checksSetUp, onRepeat: () => channel.send({ kind: 'repeating' }) });
  });
  await once(process, 'disconnect');
  process.exit(EXIT.ok);
}

async function printFailover(): Promise<never> {
  const scenario = prepareTestcase((await json(process.stdin)) as TestcaseText).build(FAILOVER_SEED);
  const failover = await runInMacrotask(() => withoutSnapshots(() => measureFailover(scenario)));
  writeSync(process.stdout.fd, JSON.stringify(failover ?? null));
  process.exit(EXIT.ok);
}

/**
 * Kills this process when its stdin closes, which happens no matter how the parent exits. The watch runs on a
 * separate thread, because a hung run would block the main one.
 */
function exitWithParent(): void {
  const watchdogSource = `
    const { Socket } = require('node:net');
    const end = () => process.kill(process.pid, 'SIGKILL');
    const standardInput = 0;
    new Socket({ fd: standardInput }).on('error', end).on('close', end).resume();`;
  // An empty environment keeps a test runner's NODE_OPTIONS from preloading modules in the thread.
  new Worker(watchdogSource, { eval: true, env: {} }).unref();
}
