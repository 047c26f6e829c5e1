import os from 'node:os';
import {
  defineAssertions,
  evaluateAlways,
  SETTLES_NAME,
  watchSettling,
} from '../../../../systems/sandbox/globals/define-assertions.ts';
import { createFs } from '../fs/fs-module.ts';
import { createPath } from '../fs/path-module.ts';
import { createHttp, HttpAgent, HttpsAgent } from '../http/http-module.ts';
import { createHttp2 } from '../http2/http2-module.ts';
import { createDgram } from '../net/dgram-module.ts';
import { createDns } from '../net/dns-module.ts';
import { createNet, type NetModule } from '../net/net-module.ts';
import { createTls } from '../net/tls-module.ts';
import { createConsole } from '../process/console.ts';
import { createCrypto } from '../process/crypto.ts';
import { createPerfHooks } from '../process/performance.ts';
import { createProcessObject } from '../process/process-object.ts';
import { createTimers } from '../process/timers.ts';
import { createTty, createUrl, createUtil, createV8, createWorkerThreads } from './adapted-modules.ts';
import type { ModuleContext, ModuleFactory } from './module-context.ts';
import { createVm } from './vm-module.ts';
import { createZlib } from './zlib-module.ts';

/**
 * Factories for the built-in modules that services get in place of Node's, because the real ones use the
 * clock, the network, randomness or the machine. Register new simulated modules here.
 */
export const SIMULATED_MODULES: Readonly<Record<string, ModuleFactory>> = {
  console: ({ process }) => createConsole(process),
  crypto: ({ process }) => createCrypto(process),
  dgram: createDgram,
  dns: ({ process }) => createDns(process),
  'dns/promises': ({ requireBuiltin }) => (requireBuiltin('dns') as { readonly promises: unknown }).promises,
  fs: createFs,
  'fs/promises': ({ requireBuiltin }) => (requireBuiltin('fs') as { readonly promises: unknown }).promises,
  http: (context) => createHttp(HttpAgent, context),
  http2: createHttp2,
  https: (context) => createHttp(HttpsAgent, context),
  net: createNet,
  'orrery-sim': createAssertionsModule,
  os: createOs,
  path: createPath,
  'path/posix': ({ requireBuiltin }) => requireBuiltin('path'),
  perf_hooks: ({ process }) => createPerfHooks(process),
  process: ({ process }) => createProcessObject(process),
  timers: ({ process }) => createTimers(process),
  'timers/promises': ({ requireBuiltin }) =>
    (requireBuiltin('timers') as { readonly promises: unknown }).promises,
  tls: ({ requireBuiltin }) => createTls(requireBuiltin('net') as NetModule),
  sys: ({ requireBuiltin }) => requireBuiltin('util'),
  tty: createTty,
  url: createUrl,
  util: createUtil,
  v8: createV8,
  vm: createVm,
  zlib: ({ process }) => createZlib(process),
  worker_threads: createWorkerThreads,
};

/**
 * Creates the `orrery-sim` module, with the assertions that services can make. A failed `always` is recorded
 * for the run's verdict and does not throw.
 */
function createAssertionsModule({ process }: ModuleContext): object {
  const { sometimes, eventually } = defineAssertions(process.loop);
  const always = (name: string, condition: unknown): void => {
    if (evaluateAlways(name, condition)) process.assertions.recordPassed(name);
    else process.assertions.recordFailed(name, process.findUserPosition());
  };
  const settles = (promise: unknown): unknown =>
    watchSettling(promise, () => {
      const { monitor, host } = process.kernel;
      const forget = monitor?.expectSettled(host, process.findUserLine());
      return () => {
        forget?.();
        process.assertions.recordPassed(SETTLES_NAME);
      };
    });
  return { always, sometimes, eventually, settles };
}

/** Creates an `os` module that describes the same small Linux machine everywhere. */
function createOs({ process }: ModuleContext): object {
  const address = {
    address: process.kernel.names.getAddress(process.kernel.host),
    family: 'IPv4',
    internal: false,
  };
  return {
    EOL: '\n',
    constants: os.constants,
    devNull: '/dev/null',
    arch: () => 'x64',
    availableParallelism: () => 1,
    cpus: () => [{ model: 'simulated', speed: 1000, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
    endianness: () => 'LE',
    freemem: () => 1e9,
    homedir: () => '/srv',
    hostname: () => process.plan.hostname ?? process.name,
    loadavg: () => [0, 0, 0],
    machine: () => 'x86_64',
    networkInterfaces: () => ({ eth0: [address] }),
    platform: () => 'linux',
    release: () => '6.0.0',
    tmpdir: () => '/tmp',
    totalmem: () => 2e9,
    type: () => 'Linux',
    uptime: () => process.now / 1e3,
    userInfo: () => ({ username: 'node', uid: 1000, gid: 1000, shell: '/bin/sh', homedir: '/srv' }),
    version: () => 'simulated',
  };
}
