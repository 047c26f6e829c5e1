/** The checker `no-panic`. A server may stop over an error or damage that a fault has caused, if it says so. */

import { must } from '../../base/lib/assert.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { groupBy } from '../collections.ts';
import type { Panic, TraceIndex } from '../trace/trace-index.ts';
import type { Judgement } from '../trace/witness.ts';
import { broken, holds } from '../verdict.ts';

/** What a fault can do to a host that a server need not survive. */
export type Harm = 'disk-error' | 'damaged-data' | 'torn-write' | 'wrong-clock';

const REPORTS: Readonly<Record<Harm, RegExp>> = {
  'disk-error':
    /\bE(?:IO|NOSPC)\b|no space left|disk (?:is )?full|input\/output error|\bI\/O error|\b(?:unable to|failed to|cannot|can't) write\b.*\bdisk\b|\b(?:disk|f?sync)\b.*\b(?:stall|timed out|too long)/i,
  'damaged-data':
    /corrupt|checksum|\bcrc|damaged|truncated|\btorn\b|data loss|already been bootstrapped|bad magic/i,
  'torn-write': /checksum|\bcrc|\btorn\b/i,
  'wrong-clock': /\bclock\b|time (?:went|moved|has gone) back/i,
};
/** A server may log the error of its disk so long before it stops, as MongoDB does. */
const REPORT_TICKS = 100;
/** No fault excuses these. */
const PROGRAMMING_ERROR =
  /runtime error:|\bnil pointer|NullPointer|NoneType|NilClass|`None` value|\b(?:Type|Reference|Index)Error\b|Cannot read propert|out ?of ?bounds|SIGSEGV|signal 11|exit status 139/i;

export interface PanicContext {
  /** Returns what faults have done to the node's host up to this tick. */
  readonly listHarms: (node: number, tick: number) => readonly Harm[];
  /** Whether `recovery` reports a host that does not start again. */
  readonly checksRecovery: boolean;
  readonly wording: Wording;
}

export function checkNoPanic(
  trace: TraceIndex,
  { listHarms, checksRecovery, wording }: PanicContext,
): Judgement {
  const format = ({ cause }: Panic): string => cause.join('; ');
  const mask = (panic: Panic): string => format(panic).replace(/\w*\d\w*/g, '#');
  const down = checksRecovery ? (trace.recoveryEnded?.event.down ?? []) : [];
  const reported = new Set(
    down.flatMap((node) =>
      trace.panics
        .filter((panic) => panic.node === node && trace.lastEnds.get(node) === panic.tick)
        .map(mask),
    ),
  );
  const isExcused = (panic: Panic): boolean =>
    !PROGRAMMING_ERROR.test(format(panic)) &&
    listHarms(panic.node, panic.tick).some(
      (harm) =>
        REPORTS[harm].test(format(panic)) ||
        (harm === 'disk-error' && panic.tick - (panic.diskErrorTick ?? -Infinity) <= REPORT_TICKS),
    );
  const panics = trace.panics.filter((panic) => !isExcused(panic) && !reported.has(mask(panic)));
  const [first, ...others] = [...groupBy(panics, mask).values()].map((alike): Judgement => {
    const panic = must(alike[0], 'a panic');
    const { cause, node, tick, output: events } = panic;
    const why = `${wording.name(node)} died at ${wording.time(tick)}: ${format(panic)}`;
    return {
      verdict: broken({ kind: 'a server dies', cause, node, why, events }),
      seen: `a server died ${alike.length === 1 ? 'once' : `${alike.length} times`}`,
    };
  });
  return first === undefined ? { verdict: holds, seen: 'no server has died of a bug' } : { ...first, others };
}
