import { findCause, isErrorLine, selectLastWords } from '../../base/lib/error-cause.ts';
import type { RareEvent } from '../../sim/trace/event.ts';

/** Says why the last process in a host's log has ended by itself. If none has, its last output stands for the cause. */
export function findCauseInLog(log: readonly RareEvent[]): readonly string[] {
  const notes = log.flatMap((event) => (event.kind === 'noted' ? [{ ...event.note, tick: event.tick }] : []));
  const end = notes.findLast(({ kind }) => kind === 'process-threw' || kind === 'process-exited');
  // A signal ends a program after any line, and `panic` leaves out such a routine one.
  if (end?.kind === 'process-threw' && end.panic !== undefined) return end.panic;
  const earlier = notes.slice(0, end && notes.indexOf(end));
  const start = earlier.findLastIndex(
    ({ kind }) => kind === 'process-restarted' || kind === 'process-killed',
  );
  const output = earlier.slice(start + 1).filter((note) => note.kind === 'said');
  const cause = [...findCause(output), ...(end?.kind === 'process-threw' ? end.message.split('\n', 1) : [])];
  return cause.length === 0 ? ['it prints nothing'] : cause;
}

const QUOTED_LINES = 8;

/** A stack trace often pushes the error out of the last lines, so the line that names the error is quoted before them. */
export function chooseLastLines(log: readonly RareEvent[]): readonly RareEvent[] {
  const cause = selectLastWords(log)
    .slice(0, 1 - QUOTED_LINES)
    .findLast(
      (event) => event.kind === 'noted' && event.note.kind === 'said' && isErrorLine(event.note.text),
    );
  return cause === undefined ? log.slice(-QUOTED_LINES) : [cause, ...log.slice(1 - QUOTED_LINES)];
}
