import { constants } from 'node:os';
import { Readable, Writable } from 'node:stream';
import { parseMode, parsePath } from '../fs/arguments.ts';
import { FileSystemError, runSystemCall } from '../fs/file-error.ts';
import { Folder } from '../fs/folder.ts';
import { HostFiles } from '../fs/host-files.ts';
import { defineLazily } from './define-lazily.ts';
import { ServiceProcess } from './service-process.ts';

/** The uptime when a service's code starts. It is not 0 in a real process either. */
const INITIAL_UPTIME_MS = 25;
const FIRST_PID = 100;
/** The user and group id of every process. */
const USER_ID = 1000;
/** The constant memory usage that every process reports, in bytes. */
export const MEMORY_USAGE = { rss: 1e8, heapTotal: 6e7, heapUsed: 5e7, external: 1e6, arrayBuffers: 1e5 };

/** Creates the `process` global that a service's code sees, backed by the simulated process. */
export function createProcessObject(process: ServiceProcess): object {
  const { plan, name, kernel, emitter } = process;
  const realProcess = globalThis.process;
  const getUptimeMs = () => INITIAL_UPTIME_MS + process.now;
  // Times are `[seconds, nanoseconds]`.
  const hrtime = (previous?: readonly [number, number]): readonly [number, number] => {
    const ms = getUptimeMs() - (previous === undefined ? 0 : previous[0] * 1e3 + previous[1] / 1e6);
    return [Math.floor(ms / 1e3), Math.round((ms % 1e3) * 1e6)];
  };
  const pid = FIRST_PID + kernel.host;
  const exit = (code?: number | string): never => process.exit(Number(code ?? processObject.exitCode ?? 0));
  const processObject = Object.assign(emitter, {
    argv: [
      '/usr/bin/node',
      process.serviceFolder?.entryFile ?? '/srv/server',
      ...('args' in plan ? plan.args : []),
    ],
    argv0: 'node',
    arch: 'x64',
    config: realProcess.config,
    env: {
      NODE_ENV: 'test',
      HOSTNAME: plan.hostname ?? name,
      ...(plan.port === undefined ? {} : { PORT: `${plan.port}` }),
      ...plan.env,
    } as Record<string, string>,
    execArgv: [],
    execPath: '/usr/bin/node',
    exitCode: undefined as number | undefined,
    features: realProcess.features,
    pid,
    platform: 'linux',
    ppid: 1,
    release: realProcess.release,
    title: 'node',
    version: realProcess.version,
    versions: realProcess.versions,
    stdout: createOutput(process, 1),
    stderr: createOutput(process, 2),
    abort: () => process.signal('SIGABRT'),
    chdir: (path: unknown) => changeDirectory(process, parsePath(path)),
    cpuUsage: () => ({ user: 0, system: 0 }),
    cwd: () => process.workingDirectory,
    emitWarning: (warning: unknown) => process.note(`warning: ${String(warning)}`),
    exit,
    getegid: () => USER_ID,
    geteuid: () => USER_ID,
    getgid: () => USER_ID,
    getuid: () => USER_ID,
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(getUptimeMs()) * 1_000_000n }),
    kill: (targetPid: number, signal: string | number = 'SIGTERM') => {
      if (targetPid !== pid)
        throw ServiceProcess.running.refuse(
          `process ${targetPid} is not simulated; a service sends signals to itself only`,
        );
      // Signal 0 only checks that the process exists.
      if (signal !== 0) signalSelf(process, parseSignal(signal));
      return true;
    },
    // Programs call it within `try`, since the file may be missing.
    loadEnvFile: () => {
      throw process.refuse('process.loadEnvFile is not simulated: set env, or use command: node FILE');
    },
    memoryUsage: Object.assign(() => ({ ...MEMORY_USAGE }), { rss: () => MEMORY_USAGE.rss }),
    nextTick: realProcess.nextTick,
    resourceUsage: () => ({ maxRSS: 100_000 }),
    umask: (mask?: unknown) => {
      const { umask } = process;
      if (mask !== undefined) process.umask = parseMode(mask) & 0o777;
      return umask;
    },
    uptime: () => getUptimeMs() / 1e3,
  });
  defineLazily(processObject, 'stdin', createInput);
  // As in Node, it converts to the string `[object process]`.
  return Object.defineProperty(processObject, Symbol.toStringTag, { value: 'process' });
}

function changeDirectory(process: ServiceProcess, path: string): void {
  const files = HostFiles.of(process);
  runSystemCall('chdir', { path }, () => {
    const directory = files.resolve(path);
    if (!(files.tree.find(directory) instanceof Folder)) throw new FileSystemError('ENOTDIR');
    process.workingDirectory = directory;
  });
}

function signalSelf(process: ServiceProcess, signal: NodeJS.Signals): void {
  // As in Node, signal listeners run asynchronously.
  if (process.emitter.listenerCount(signal) > 0) process.addImmediate(() => process.signal(signal));
  else process.signal(signal);
}

/** Returns the name of a signal that is given by name or number. */
function parseSignal(signal: string | number): NodeJS.Signals {
  const [name] = Object.entries(constants.signals).find((entry) => entry.includes(signal)) ?? [];
  if (name === undefined)
    throw Object.assign(new TypeError(`Unknown signal: ${signal}`), { code: 'ERR_UNKNOWN_SIGNAL' });
  return name as NodeJS.Signals;
}

/** Creates an empty `stdin`. */
function createInput(): Readable {
  const input = new Readable({ read: () => void input.push(null) });
  return Object.assign(input, { fd: 0, isTTY: false });
}

/** Creates `stdout` or `stderr`. Whatever is written goes to the simulation's trace. */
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
