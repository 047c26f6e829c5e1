import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { findServer } from '../../../sim/trace/event.ts';
import type { JudgedRow } from '../../run/judged-row.ts';
import { listAccesses } from '../../run/recovery/judge-recovery.ts';

/** `silent` is empty unless those hosts alone have left `recovery` undecided. */
export type HostRoles = Readonly<Record<'serving' | 'silent', readonly number[]>>;

export function findHostRoles(trace: TraceIndex, scenario: Scenario, rows: readonly JudgedRow[]): HostRoles {
  const successes = listAccesses(trace, scenario).filter(({ outcome }) => outcome === 'ok');
  return {
    serving: [...new Set(successes.flatMap(({ end }) => findServer(end?.event) ?? []))],
    silent: rows.flatMap(({ silentHosts = [] }) => silentHosts),
  };
}
