/** Shrinking passes that simplify the network: constant latency, single packet faults, milder faults. */

import { getHostFault } from '../../scenario/faults/host-faults.ts';
import { getLinkFault } from '../../scenario/faults/link-faults.ts';
import { estimateMaxLatency } from '../../scenario/faults/links/latency.ts';
import type { Severity } from '../../scenario/faults/severity.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import type { LatencyShape } from '../../sim/acts/latency-shape.ts';
import { changeActs, removeActGroups } from './act-groups.ts';
import { minimizeNumber } from './ddmin.ts';
import { toPacketFaults } from './packets.ts';
import type { ShrinkSearch } from './search.ts';

/** For an exponential latency, this multiple of the mean is taken as its maximum. */
const TAIL_FACTOR = 2;

/** Makes the latency constant, or at least reduces its range. */
export function simplifyLatency(search: ShrinkSearch): void {
  const tryLatency = (latency: LatencyShape) =>
    search.keepIfFails({ ...search.best, network: { ...search.best.network, latency } });
  const { latency } = search.best.network;
  const maxLatency = estimateMaxLatency(latency, TAIL_FACTOR);
  if (maxLatency === 1) return;
  if (
    tryLatency({ kind: 'uniform', min: 1, max: 1 }) ||
    tryLatency({ kind: 'uniform', min: maxLatency, max: maxLatency })
  )
    return;
  if (latency.kind !== 'uniform' && !tryLatency({ kind: 'uniform', min: 1, max: maxLatency })) return;
  // A maximum of 1 was tried first.
  minimizeNumber(maxLatency, /* min */ 2, (max) => tryLatency({ kind: 'uniform', min: 1, max }));
}

/** A result with more single-packet faults than this is harder to read than the random fault. */
const MAX_PACKET_FAULTS = 10;

/** Replaces random loss, duplication and delay with faults on single packets, if few are needed. */
export function replaceRandomFaults(search: ShrinkSearch): void {
  const scenarioBefore = search.best;
  // Prefer the candidate that does not delay heartbeats, since it has far fewer faults.
  const candidates = [false, true].map((includeHeartbeats) =>
    toPacketFaults(scenarioBefore, includeHeartbeats),
  );
  if (!candidates.some((candidate) => candidate !== undefined && search.keepIfFails(candidate))) return;
  removeActGroups(search);
  if (countPacketFaults(search.best) > MAX_PACKET_FAULTS) search.restore(scenarioBefore);
}

function countPacketFaults({ acts }: Scenario): number {
  return acts.filter((act) => act.kind === 'install-fault' && act.linkFault.kind === 'packet').length;
}

/** Lowers the severity of each fault, such as its loss rate or delay, as far as the scenario still fails. */
export function weakenFaults(search: ShrinkSearch): void {
  for (const act of search.best.acts) {
    const severity = getSeverity(act);
    if (severity === undefined) continue;
    let currentAct = act;
    minimizeNumber(severity.current, /* min */ 1, (lowerSeverity) => {
      const weakerAct = severity.reduceTo(lowerSeverity);
      if (!search.keepIfFails(changeActs(search.best, (other) => (other === currentAct ? weakerAct : other))))
        return false;
      currentAct = weakerAct;
      return true;
    });
  }
}

/** Returns an act's severity and a function that reduces it, if its fault has an adjustable one. */
function getSeverity(act: Act): Severity<Act> | undefined {
  if (act.kind === 'install-fault') {
    const severity = getLinkFault(act.linkFault).severity?.(act.linkFault);
    return (
      severity && {
        current: severity.current,
        reduceTo: (to) => ({ ...act, linkFault: severity.reduceTo(to) }),
      }
    );
  }
  if (act.kind === 'aim') {
    const { forTicks: current } = act.aimed;
    if (current === undefined) return undefined;
    return { current, reduceTo: (forTicks) => ({ ...act, aimed: { ...act.aimed, forTicks } }) };
  }
  // `isolate` names hosts but is not a host fault. It cuts their links completely, so it has no severity.
  if (!('hosts' in act) || act.kind === 'isolate' || act.kind === 'crash-at') return undefined;
  const severity = getHostFault(act).severity?.(act);
  return severity && { current: severity.current, reduceTo: (to) => ({ ...act, ...severity.reduceTo(to) }) };
}
