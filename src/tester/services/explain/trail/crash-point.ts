import type { EventOf } from '../../../../check/trace/trace-index.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import { TEARABLE_WRITE } from '../../../../sim/trace/crash-form.ts';
import type { Wording } from '../../../../sim/trace/format/wording.ts';

export type CrashPointEvent = EventOf<'crash-point-reached'>;

/** By the call of a `FileStep`. */
const PARTICIPLES: Readonly<Record<string, string>> = {
  create: 'created',
  link: 'linked',
  unlink: 'deleted',
  rename: 'renamed',
  truncate: 'truncated',
  extend: 'extended',
};

export function isTear({ acts }: Scenario, stop: CrashPointEvent | undefined): boolean {
  return (
    stop?.point.startsWith(TEARABLE_WRITE) === true &&
    acts.some((act) => act.kind === 'crash-at' && act.at === stop.actTick && act.unsynced === 'torn')
  );
}

/** Returns the clause that follows `formatCrashAtPoint`, if any. */
export function formatTear(scenario: Scenario, stop: CrashPointEvent | undefined): string {
  return isTear(scenario, stop) ? ', which tears that write' : '';
}

/** Says at which step of their work on files these hosts go down. */
export function formatCrashAtPoint(
  { effect, call, file, target }: CrashPointEvent,
  hosts: readonly number[],
  { names }: Wording,
): string {
  const [is, loses, itHas] = hosts.length === 1 ? ['is', 'loses', 'it has'] : ['are', 'lose', 'they have'];
  const start = `${names(hosts)} ${effect === 'kill' ? `${is} killed` : `${loses} power`}`;
  if (call === 'sync') return `${start} just before a sync of \`${file}\``;
  if (call === 'empty') return `${start} after ${itHas} emptied \`${file}\`, and before ${itHas} written it`;
  return `${start} just after ${itHas} ${PARTICIPLES[call] ?? 'written to'} \`${file}\`${target ? ` to \`${target}\`` : ''}`;
}
