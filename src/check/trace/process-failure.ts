import { findCause } from '../../base/lib/error-cause.ts';
import type { RareEvent } from '../../sim/trace/event.ts';

/** Says why the last process in a host's log has ended by itself. If none has, its last output stands for the cause. */
export function findCauseInLog(log: readonly RareEvent[]): readonly string[] {
  const notes = log.flatMap((event) => (event.kind === 'noted' ? [{ ...event.note, tick: event.tick }] : []));
  const end = notes.findLast(({ kind }) => kind === 'process-threw' || kind === 'process-exited');
  const earlier = notes.slice(0, end && notes.indexOf(end));
  const start = earlier.findLastIndex(
    ({ kind }) => kind === 'process-restarted' || kind === 'process-killed',
  );
  const output = earlier.slice(start + 1).filter((note) => note.kind === 'said');
  const cause = [...findCause(output), ...(end?.kind === 'process-threw' ? end.message.split('\n', 1) : [])];
  return cause.length === 0 ? ['it prints nothing'] : cause;
}
