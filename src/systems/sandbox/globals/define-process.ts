import { CustomProtocolError } from '../custom-protocol-error.ts';
import type { EventLoop } from './event-loop.ts';

const MS_PER_S = 1000;
const NS_PER_MS = 1_000_000;
const NS_PER_S = MS_PER_S * NS_PER_MS;

/**
 * Creates a minimal `process` for custom protocols. It resembles the shim that bundlers use for browsers, so
 * that packages do not assume that all of Node is available. Output is recorded in the trace.
 * @param now returns the node's virtual time in milliseconds
 */
export function defineProcess(loop: EventLoop, now: () => number) {
  const outputStream = {
    isTTY: false,
    write: (text: unknown) => {
      const line = `${text}`.replace(/\n$/, '');
      if (line !== '') loop.node.note(line);
      return true;
    },
  };
  // As in Node, the optional argument is an earlier result, and the difference is returned.
  const hrtime = ([seconds, nanoseconds]: readonly [number, number] = [0, 0]): readonly [number, number] => {
    const elapsedNs = now() * NS_PER_MS - (seconds * NS_PER_S + nanoseconds);
    return [Math.floor(elapsedNs / NS_PER_S), elapsedNs % NS_PER_S];
  };
  const simulatedProcess = {
    env: { NODE_ENV: 'test' },
    argv: [],
    browser: true,
    version: '',
    versions: {},
    stdout: outputStream,
    stderr: outputStream,
    nextTick: (callback: (...args: unknown[]) => unknown, ...args: unknown[]) =>
      loop.queueNextTick(() => callback(...args)),
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(now()) * BigInt(NS_PER_MS) }),
    uptime: () => now() / MS_PER_S,
    cwd: () => '/',
    // No process events are ever emitted, so listeners are ignored.
    on: () => simulatedProcess,
    once: () => simulatedProcess,
    off: () => simulatedProcess,
    removeListener: () => simulatedProcess,
    emitWarning: () => {},
    exit: () => {
      // A program can catch and log this error, so its text is part of a run's digest.
      throw new CustomProtocolError('process.exit is not for nodes: an error that nobody catches ends one');
    },
  };
  return simulatedProcess;
}
