import { constants } from 'node:os';
import { Readable, Writable } from 'node:stream';
import { defineLazily } from './define-lazily.ts';
import type { ServiceProcess } from './service-process.ts';

/** A real process has run for a while when its code starts. */
const STARTED_MS = 25;
/** What every process reports of its memory. Unit: bytes. */
export const MEMORY_USAGE = { rss: 1e8, heapTotal: 6e7, heapUsed: 5e7, external: 1e6, arrayBuffers: 1e5 };

/** Creates the global `process` of a service. */
export function createProcessObject(process: ServiceProcess): object {
  const { plan, name, node, emitter } = process;
  const real = globalThis.process;
  const elapsed = () => STARTED_MS + process.now;
  const hrtime = (since?: readonly [number, number]): readonly [number, number] => {
    const ms = elapsed() - (since === undefined ? 0 : since[0] * 1e3 + since[1] / 1e6);
    return [Math.floor(ms / 1e3), Math.round((ms % 1e3) * 1e6)];
  };
  const pid = FIRST_PID + node.id;
  const exit = (code?: number | string): never => process.exit(Number(code ?? processObject.exitCode ?? 0));
  const processObject = Object.assign(emitter, {
    argv: ['/usr/bin/node', process.serviceFolder?.program ?? '/srv/server', ...(plan.args ?? [])],
    argv0: 'node',
    arch: 'x64',
    config: real.config,
    env: {
      NODE_ENV: 'test',
      HOSTNAME: name,
      ...(plan.port === undefined ? {} : { PORT: `${plan.port}` }),
      ...plan.env,
    } as Record<string, string>,
    execArgv: [],
    execPath: '/usr/bin/node',
    exitCode: undefined as number | undefined,
    features: real.features,
    pid,
    platform: 'linux',
    ppid: 1,
    release: real.release,
    title: 'node',
    version: real.version,
    versions: real.versions,
    stdout: createOutput(process, 1),
    stderr: createOutput(process, 2),
    abort: () => process.signal('SIGKILL'),
    chdir: () => {},
    cpuUsage: () => ({ user: 0, system: 0 }),
    cwd: () => '/srv',
    emitWarning: (warning: unknown) => process.note(`warning: ${String(warning)}`),
    exit,
    getegid: () => 1000,
    geteuid: () => 1000,
    getgid: () => 1000,
    getuid: () => 1000,
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(elapsed()) * 1_000_000n }),
    kill: (target: number, signal: string | number = 'SIGTERM') => {
      if (target !== pid)
        throw new Error(`process ${target} is not simulated; a service sends signals to itself only`);
      if (signal === 0) return true;
      const signalName = parseSignal(signal);
      // Listeners are called by the event loop.
      if (emitter.listenerCount(signalName) > 0) process.addImmediate(() => process.signal(signalName));
      else process.signal(signalName);
      return true;
    },
    memoryUsage: Object.assign(() => ({ ...MEMORY_USAGE }), { rss: () => MEMORY_USAGE.rss }),
    nextTick: real.nextTick,
    resourceUsage: () => ({ maxRSS: 100_000 }),
    umask: () => 0o22,
    uptime: () => elapsed() / 1e3,
  });
  defineLazily(processObject, 'stdin', createInput);
  return Object.defineProperty(processObject, Symbol.toStringTag, { value: 'process' });
}

const FIRST_PID = 100;

/** @param signal its name or its number */
function parseSignal(signal: string | number): NodeJS.Signals {
  const [name] = Object.entries(constants.signals).find((entry) => entry.includes(signal)) ?? [];
  if (name === undefined)
    throw Object.assign(new TypeError(`Unknown signal: ${signal}`), { code: 'ERR_UNKNOWN_SIGNAL' });
  return name as NodeJS.Signals;
}

/** Creates `stdin`, which ends immediately. */
function createInput(): Readable {
  const input = new Readable({ read: () => void input.push(null) });
  return Object.assign(input, { fd: 0, isTTY: false });
}

/** Creates `stdout` or `stderr`. Written lines are recorded in the trace. */
function createOutput(process: ServiceProcess, fd: number): Writable {
  const output = new Writable({
    decodeStrings: false,
    write: (chunk: Buffer | string, _, done) => {
      const text = `${chunk}`.replace(/\n$/, '');
      if (text !== '') process.note(text);
      done();
    },
  });
  return Object.assign(output, { fd, isTTY: false });
}
