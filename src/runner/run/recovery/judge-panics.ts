import type { Harm } from '../../../check/recovery/panics.ts';
import { checkNoPanic } from '../../../check/recovery/panics.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { Judgement } from '../../../check/trace/witness.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { createWording } from '../create-wording.ts';
import { isChecked } from './judge-recovery.ts';

export function judgePanics(trace: TraceIndex, scenario: Scenario): Judgement {
  const toHost = (node: number): number => hostNumber(node, scenario.hosts.length);
  // No event says what a host finds on its disk, and its peers may be the ones that notice.
  const hasDamage = scenario.acts.some(
    (act) =>
      (act.kind === 'restart' && act.disk.kind !== 'kept') ||
      (act.kind === 'set-disk' && act.disk.kind === 'rot'),
  );
  const listHarms = (node: number, tick: number): readonly Harm[] =>
    [...trace.faultAndMemberEvents, ...trace.diskFaults].flatMap(({ event }): readonly Harm[] => {
      const kind = event.tick <= tick ? readFaultChange(event)?.begins?.kind : undefined;
      const isOwn = 'node' in event && toHost(event.node) === toHost(node);
      if (kind === 'clock') return ['wrong-clock'];
      if (kind === 'down' && hasDamage) return ['damaged-data'];
      if (kind === 'down' && isOwn) return ['torn-write'];
      return kind === 'disk' && isOwn ? ['disk-error'] : [];
    });
  return checkNoPanic(trace, {
    listHarms,
    checksRecovery: isChecked(scenario, 'recovery'),
    wording: createWording(scenario),
  });
}
