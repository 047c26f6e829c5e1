import type { TraceEvent } from '../../trace/event.ts';

const SIGNAL_NOTE = /^gets (SIG[A-Z\d]+)$/;

/** The signal that a service gets in an event, such as `SIGTERM`. A trace has it only as a note of the process. */
export function findSignal(event: TraceEvent): string | undefined {
  if (event.kind !== 'noted' || event.note.kind !== 'said') return undefined;
  return SIGNAL_NOTE.exec(event.note.text)?.[1];
}
