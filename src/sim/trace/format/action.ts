import type { CommonNote } from '../kinds.ts';

const VERBS = { began: 'begins', succeeded: 'succeeds', failed: 'fails', skipped: 'is skipped' } as const;

export function formatAction(
  { name, phase, reason }: Extract<CommonNote, { kind: 'action' }>,
  host?: string,
): string {
  return `the action ${name} ${VERBS[phase]}${host === undefined ? '' : ` on ${host}`}${reason === undefined ? '' : `: ${reason}`}`;
}
