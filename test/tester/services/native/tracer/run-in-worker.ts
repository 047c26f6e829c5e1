/**
 * `run-in-worker.ts TRACER MAIN_CPU WORKER_CPU`: starts a server from a worker thread, with each thread on its own CPU,
 * and prints the CPUs that the server may use.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { isMainThread, Worker } from 'node:worker_threads';
import { TracedProgram } from '../../../../../src/tester/services/native/traced-program.ts';
import { listOwnProcesses } from '../processes.ts';
import { planServer } from './record-program.ts';

const args = process.argv.slice(2);
const [tracerPath = '', mainCpu = '', workerCpu = ''] = args;
const thread = basename(readlinkSync('/proc/thread-self'));
execFileSync('taskset', ['-pc', isMainThread ? mainCpu : workerCpu, thread]);

if (isMainThread) new Worker(new URL(import.meta.url), { argv: args });
else {
  const server = new TracedProgram(tracerPath, planServer(['sleep', '1']));
  server.run(0, []);
  for (const pid of listOwnProcesses()) {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    if (/^Name:\tsleep$/m.test(status)) console.log(/^Cpus_allowed_list:\t(.*)/m.exec(status)?.[1]);
  }
  server.kill();
}
