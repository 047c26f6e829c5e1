import type { Act } from '../../scenario/act.ts';
import type { HostNames } from '../../scenario/faults/format-fault.ts';
import { formatSelector } from '../../scenario/faults/format-fault.ts';
import { getHostFault } from '../../scenario/faults/host-faults.ts';
import { getLinkFault } from '../../scenario/faults/link-faults.ts';
import type { HostSelector } from '../../scenario/host-selector.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { TraceEvent } from '../../trace/event.ts';

/**
 * Describes the fault that an event starts or changes. The event contains only the name of the fault, so its
 * details are read from the act that caused it. Returns `undefined` if nothing is wrong, or if the scenario has
 * no more details than the event.
 */
export function describeFault(event: TraceEvent, scenario: Scenario, names: HostNames): string | undefined {
  if (event.kind === 'fault-installed' || event.kind === 'fault-removed')
    return describeLinkFault(event.fault, scenario, names);
  if (!('node' in event)) return undefined;
  const name = 'fault' in event ? event.fault : undefined;
  if (name === 'sound') return undefined;
  const host = hostNumber(event.node, scenario.hosts.length);
  for (const act of indexActs(scenario.acts).byTick.get(event.tick) ?? []) {
    if (!('hosts' in act) || act.kind === 'isolate') continue;
    const fault = getHostFault(act);
    if (mayAffect(act.hosts, host) && hasFields(event, fault.eventFields?.(act)))
      return fault.describe?.(act);
  }
  return name;
}

function hasFields(event: object, fields: object | undefined): boolean {
  const eventFields = new Map<string, unknown>(Object.entries(event));
  return (
    fields !== undefined && Object.entries(fields).every(([name, value]) => eventFields.get(name) === value)
  );
}

/** Whether an act can affect this host. Acts that choose their hosts during the run can affect any. */
function mayAffect(hosts: HostSelector, host: number): boolean {
  return hosts.kind !== 'numbers' || hosts.numbers.includes(host);
}

function describeLinkFault(fault: number, { acts }: Scenario, names: HostNames): string | undefined {
  const act = indexActs(acts).byFault.get(fault);
  if (act === undefined) return undefined;
  if (act.kind === 'install-fault') return getLinkFault(act.linkFault).describe(act.linkFault, names);
  const hostText = act.hosts.kind === 'numbers' ? names(act.hosts.numbers) : formatSelector(act.hosts);
  return act.oneWay
    ? `links cut one way, from ${hostText} to all others`
    : `${hostText} cut off from all others`;
}

type LinkAct = Extract<Act, { readonly kind: 'install-fault' | 'isolate' }>;

interface ActIndex {
  readonly byTick: ReadonlyMap<number, readonly Act[]>;
  /** The first act of each link fault. */
  readonly byFault: ReadonlyMap<number, LinkAct>;
}

/** Cached per list of acts, because there can be thousands of acts and every event needs a lookup. */
const indexes = new WeakMap<readonly Act[], ActIndex>();

function indexActs(acts: readonly Act[]): ActIndex {
  const knownIndex = indexes.get(acts);
  if (knownIndex !== undefined) return knownIndex;
  const byTick = new Map<number, Act[]>();
  const byFault = new Map<number, LinkAct>();
  for (const act of acts) {
    const actsOfTick = byTick.get(act.at);
    if (actsOfTick === undefined) byTick.set(act.at, [act]);
    else actsOfTick.push(act);
    const isLink = act.kind === 'install-fault' || act.kind === 'isolate';
    if (isLink && !byFault.has(act.fault)) byFault.set(act.fault, act);
  }
  const index = { byTick, byFault };
  indexes.set(acts, index);
  return index;
}
