import { formatHistoryEvent, type HistoryEvent } from '../../src/check/history/event.ts';
import type { Operation } from '../../src/check/history/history.ts';

/**
 * Formats the history of a register from short lines:
 *
 * - `a w1` and `b r`: process a calls a write of 1, process b a read.
 * - `a ok`, `b ok 0`, `a info` and `a fail` end the operation of a process.
 * - `b r ok 0` is a call with its end.
 */
export function formatRegisterHistory(...lines: readonly string[]): string {
  const verbs = new Map<string, 'read' | 'write'>();
  const events: HistoryEvent[] = [];
  for (const line of lines) {
    const words = line.split(' ');
    const process = words.shift() ?? '';
    const verb = words[0] ?? '';
    if (verb === 'r' || verb.startsWith('w')) {
      words.shift();
      const operation = verb === 'r' ? 'read' : 'write';
      verbs.set(process, operation);
      const value = operation === 'write' ? { value: Number(verb.slice(1)) } : {};
      events.push({ type: 'invoke', process, operation, ...value });
    }
    const [type, value] = words;
    if (type !== 'ok' && type !== 'fail' && type !== 'info') continue;
    const operation = verbs.get(process) ?? 'read';
    events.push({ type, process, operation, ...(value === undefined ? {} : { value: Number(value) }) });
  }
  return events.map(formatHistoryEvent).join('\n');
}

export function formatOperations(operations: readonly Operation[]): string {
  return JSON.stringify(operations);
}
