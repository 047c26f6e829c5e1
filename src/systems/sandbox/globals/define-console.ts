import type { NodeRuntime } from '../../../scenario/protocol-program.ts';
import type { EventLoop } from './event-loop.ts';
import { formatLine } from './format-value.ts';

/** The per-node state of `console.group`, `console.count` and `console.time`. */
interface ConsoleState {
  indent: string;
  readonly counts: Map<string, number>;
  readonly startTimes: Map<string, number>;
}

const INDENT = '  ';
const DEFAULT_LABEL = 'default';

/** Creates a `console` that writes to the trace, for the current node. `now` is its virtual time in ms. */
export function defineConsole(loop: EventLoop, now: () => number) {
  // Several nodes can share this console, so its state is kept per node.
  const states = new WeakMap<NodeRuntime, ConsoleState>();
  const getState = ({ node }: EventLoop): ConsoleState =>
    states.getOrInsertComputed(node, () => ({ indent: '', counts: new Map(), startTimes: new Map() }));
  const log = (...args: unknown[]): void => loop.node.note(`${getState(loop).indent}${formatLine(args)}`);
  const timeLog = (label = DEFAULT_LABEL, ...args: unknown[]): void =>
    log(`${label}: ${now() - (getState(loop).startTimes.get(label) ?? now())}ms`, ...args);
  return {
    assert: (condition: unknown, ...args: unknown[]) => {
      if (!condition) log('Assertion failed', ...args);
    },
    count: (label = DEFAULT_LABEL) => {
      const { counts } = getState(loop);
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    countReset: (label = DEFAULT_LABEL) => void getState(loop).counts.delete(label),
    debug: log,
    dir: (value: unknown) => log(value),
    error: log,
    group: (...args: unknown[]) => {
      if (args.length > 0) log(...args);
      getState(loop).indent += INDENT;
    },
    groupEnd: () => {
      const state = getState(loop);
      state.indent = state.indent.slice(INDENT.length);
    },
    info: log,
    log,
    table: (rows: unknown) => log(rows),
    time: (label = DEFAULT_LABEL) => void getState(loop).startTimes.set(label, now()),
    timeEnd: (label = DEFAULT_LABEL) => {
      timeLog(label);
      getState(loop).startTimes.delete(label);
    },
    timeLog,
    trace: log,
    warn: log,
  };
}
