import { addToList } from '../../../check/collections.ts';
import { getHostFault } from '../../../scenario/faults/host-faults.ts';
import { getLinkFault } from '../../../scenario/faults/link-faults.ts';
import { hasSharedSetUp, type Scenario } from '../../../scenario/scenario.ts';
import type { Act } from '../../../sim/acts/act.ts';
import { formatSelector, type HostSelector } from '../../../sim/acts/host-selector.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { createWording } from '../../run/create-wording.ts';

/**
 * Describes the fault that a trace event refers to. Events carry few details, so this looks up the act (the
 * scheduled scenario step) that injected the fault.
 * @param readyTick when the set-up of the services ended, since the ticks of acts may count from then
 * @returns undefined if the event restores normal operation, or if no description is available
 */
export function describeFault(
  event: TraceEvent,
  scenario: Scenario,
  wording = createWording(scenario),
  readyTick = 0,
): string | undefined {
  if (event.kind === 'fault-installed' || event.kind === 'fault-removed')
    return describeLinkFault(event, scenario, wording);
  const actTick = event.tick - (hasSharedSetUp(scenario) ? readyTick : 0);
  return 'node' in event ? describeHostFault(event, actTick, scenario, wording) : undefined;
}

export function endsSetUp(event: TraceEvent): boolean {
  return event.kind === 'noted' && event.note.kind === 'set-up-ended';
}

function describeHostFault(
  event: Extract<TraceEvent, { node: unknown }>,
  actTick: number,
  scenario: Scenario,
  wording: Wording,
): string | undefined {
  const faultName = 'fault' in event ? event.fault : undefined;
  // `sound` means that the component works normally again.
  if (faultName === 'sound') return undefined;
  const host = hostNumber(event.node, scenario.hosts.length);
  // The event does not name its act, so find an act of the same tick that would record such an event.
  for (const act of indexActs(scenario.acts).byTick.get(actTick) ?? []) {
    // `isolate` names hosts too, but is a link fault.
    if (!('hosts' in act) || act.kind === 'isolate' || act.kind === 'crash-at') continue;
    const definition = getHostFault(act);
    if (mayAffect(act.hosts, host) && hasFields(event, definition.traceEventFields?.(act)))
      return definition.describe?.(act, wording);
  }
  return faultName;
}

/** Whether `event` has the same value for every property of `fields`. */
function hasFields(event: object, fields: object | undefined): boolean {
  const eventFields = new Map<string, unknown>(Object.entries(event));
  return (
    fields !== undefined && Object.entries(fields).every(([name, value]) => eventFields.get(name) === value)
  );
}

/** Whether the selector can match the host. A selector that is resolved at run time can match any host. */
function mayAffect(selector: HostSelector, host: number): boolean {
  return selector.kind !== 'numbers' || selector.numbers.includes(host);
}

function describeLinkFault(
  event: Extract<TraceEvent, { kind: 'fault-installed' | 'fault-removed' }>,
  { acts, protocol }: Scenario,
  wording: Wording,
): string | undefined {
  const act = indexActs(acts).byFaultId.get(event.fault);
  if (act === undefined) return undefined;
  if (act.kind === 'install-fault') return getLinkFault(act.linkFault).describe(act.linkFault, wording);
  // The act is an `isolate`.
  const hostText =
    act.hosts.kind === 'numbers' ? wording.names(act.hosts.numbers) : formatSelector(act.hosts);
  const [chosen] = 'groups' in event ? (event.groups ?? []) : [];
  let who = hostText;
  if (chosen && act.hosts.kind === 'leader') who = wording.names(chosen);
  else if (chosen && act.hosts.kind !== 'numbers' && protocol?.ownNode)
    who = `${wording.names(chosen)} (${hostText})`;
  const others = act.peersOnly ? 'its peers' : 'all others';
  return act.oneWay ? `links cut one way, from ${who} to ${others}` : `${who} cut off from ${others}`;
}

type LinkAct = Extract<Act, { readonly kind: 'install-fault' | 'isolate' }>;

interface ActIndex {
  readonly byTick: ReadonlyMap<number, readonly Act[]>;
  /** The first act with each link fault ID. */
  readonly byFaultId: ReadonlyMap<number, LinkAct>;
}

/** Cached per list of acts, because there can be thousands of acts and every event needs a lookup. */
const indexCache = new WeakMap<readonly Act[], ActIndex>();

function indexActs(acts: readonly Act[]): ActIndex {
  const cachedIndex = indexCache.get(acts);
  if (cachedIndex !== undefined) return cachedIndex;
  const byTick = new Map<number, Act[]>();
  const byFaultId = new Map<number, LinkAct>();
  for (const act of acts) {
    addToList(byTick, act.at, act);
    const isLinkAct = act.kind === 'install-fault' || act.kind === 'isolate';
    if (isLinkAct && !byFaultId.has(act.fault)) byFaultId.set(act.fault, act);
  }
  const index = { byTick, byFaultId };
  indexCache.set(acts, index);
  return index;
}
