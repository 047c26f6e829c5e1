import { constants } from 'node:os';
import { getSystemErrorName } from 'node:util';
import { describeShortage } from '../../../systems/process/shortage.ts';
import { FATAL_SIGNALS } from '../kernel/program.ts';
import { describeEnd } from './describe-end.ts';
import type { ProgramPlan } from './program-plan.ts';
import type { TracerReply } from './tracer-reply.ts';

/** How a traced program has ended. `text` says so for people, such as `exit status 1`. */
export type ProgramEnd = { readonly text: string } & (
  | { readonly kind: 'exit'; readonly status: number }
  | { readonly kind: 'signal'; readonly signal: number }
  /** `field` is the one of a service's `limits` that raises the limit. */
  | { readonly kind: 'limit'; readonly field: 'memoryMb' | 'cpuSeconds' }
  /** The tracer or the real machine has failed, which says nothing about the program. */
  | { readonly kind: 'tracer' | 'shortage' }
  | { readonly kind: 'output-limit' | 'other' }
);

/** The simulator has killed the program. */
export const KILLED: ProgramEnd = { kind: 'other', text: 'killed' };

/** Converts the tracer's final reply. */
export function toProgramEnd(reply: TracerReply, plan: ProgramPlan): ProgramEnd {
  const hasErrno = (reply.kind === 'shortage' || reply.kind.endsWith('-failed')) && reply.detail > 0;
  const shortage = hasErrno ? describeShortage(getSystemErrorName(-reply.detail)) : undefined;
  if (shortage !== undefined) return { kind: 'shortage', text: shortage };
  const text = describeEnd(reply, plan);
  switch (reply.kind) {
    case 'exit':
      return { kind: 'exit', status: reply.detail, text };
    case 'signal':
      return { kind: 'signal', signal: reply.detail, text };
    case 'memory-limit':
      return { kind: 'limit', field: 'memoryMb', text };
    case 'time-limit':
      return { kind: 'limit', field: 'cpuSeconds', text };
    case 'output-limit':
      return { kind: 'output-limit', text };
    case 'tracer-failed':
    case 'tracer-crashed':
    case 'shortage':
    case 'copy-failed':
    case 'open-failed':
    case 'memory-file-failed':
    case 'network-failed':
      return { kind: 'tracer', text };
    default:
      return { kind: 'other', text };
  }
}

export function isCleanExit(end: ProgramEnd): boolean {
  return end.kind === 'exit' && end.status === 0;
}

export function isOutOfTime(end: ProgramEnd): boolean {
  return end.kind === 'limit' && end.field === 'cpuSeconds';
}

/** A shell exits with 128 and the number of the signal that has ended its command. */
export function isFatalSignal(end: ProgramEnd): boolean {
  const signal = end.kind === 'exit' ? end.status - 128 : end.kind === 'signal' && end.signal;
  return FATAL_SIGNALS.some((name) => constants.signals[name] === signal);
}
