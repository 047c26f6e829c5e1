import type { ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import test from 'ava';
import { Worker } from '../../../src/cluster/controller/worker.ts';

test.serial('a node whose slow starts all fail is given up with the reason', async (t) => {
  const { now } = performance;
  let passedMs = 0;
  performance.now = () => now.call(performance) + passedMs;
  t.teardown(() => Object.assign(performance, { now }));
  const launch = (): ChildProcess => {
    const process = new EventEmitter();
    setImmediate(() => {
      passedMs += 60_000;
      process.emit('message', { why: 'port 1 is in use', mayPass: true });
      process.emit('exit', 1, null);
    });
    return process as ChildProcess;
  };
  const worker = await new Promise<Worker>((resolve) => {
    const onChange = (one: Worker): void => {
      if (one.fatalStartError !== undefined || one.startCount > 6) resolve(one);
    };
    new Worker({ number: 1, address: '127.0.0.1:1', launch, ping: async () => ({}), onChange }).start();
  });
  t.deepEqual([worker.fatalStartError, worker.startCount], ['port 1 is in use', 6]);
  await worker.stop();
});
