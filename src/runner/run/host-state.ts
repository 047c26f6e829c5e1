import type { Key } from '../../base/model/ids.ts';
import type { Tick } from '../../base/model/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import type { MemberRow, VisibleRecord } from '../../sim/world/hosted-node.ts';
import type { World } from '../../sim/world/world.ts';
import { simulate } from './simulate.ts';
import { TRACE_FORMAT } from './trace.ts';

/** A simulated host and its node at the end of a tick, as shown by `replay` and the dashboard. */
export interface HostState {
  readonly host: number;
  /** The node ID. It equals the host number until the host loses its disk and restarts as a new node. */
  readonly identity: number;
  /** A host is `waiting` until its first start. */
  readonly state: 'waiting' | 'up' | 'paused' | 'crashed';
  /** The host's local time. */
  readonly clock: number;
  /** The node's membership list, including itself. For a crashed node, the list at the time of the crash. */
  readonly members: readonly number[];
  /** Empty for a crashed node, and for a custom protocol. */
  readonly memberTable: readonly MemberRow[];
  /** Durable records by key. */
  readonly records: readonly (VisibleRecord & { readonly key: Key })[];
  /** For a custom protocol, the node's state as JSON. */
  readonly own?: string;
  /** Pending timers, earliest first. `due` is in the host's local time. */
  readonly timers: readonly {
    readonly purpose: string;
    readonly instance: number;
    readonly due: number;
  }[];
}

/**
 * Simulates a scenario through `tick`, and returns the state of one host, if there is such a host.
 * @param node a current node ID or a host number
 */
export function simulateHostState(scenario: Scenario, tick: Tick, node: number): HostState | undefined {
  let state: HostState | undefined;
  const onEnd = (world: World<ServingNode>): void => {
    state = readHostState(world, tick, node);
  };
  // `stopTick` is exclusive. Stopping there leaves the hosts as they were at the end of `tick`.
  simulate({ ...scenario, expectations: [] }, { onEnd }, { stopTick: tick + 1 });
  return state;
}

function readHostState(world: World<ServingNode>, tick: Tick, node: number): HostState | undefined {
  const host = world.hosts.find(({ nodeId, number }) => nodeId === node || number === node);
  if (host === undefined) return undefined;
  const { number, nodeId, state, clock, timers, node: hostedNode } = host;
  const { members = [] } = hostedNode?.view?.() ?? {};
  const records = (hostedNode?.store?.allKeys() ?? []).flatMap((key) => {
    const record = hostedNode?.store?.getRecord(key);
    return record === undefined ? [] : [{ key, ...record }];
  });
  const protocolState = hostedNode?.getStateJson?.();
  return {
    host: number,
    identity: nodeId,
    state,
    clock: clock.read(tick),
    members,
    memberTable: state === 'crashed' ? [] : (hostedNode?.getMemberTable?.(clock.read(tick)) ?? []),
    ...(protocolState === undefined ? {} : { own: protocolState }),
    records,
    timers: timers
      .inOrder()
      .flatMap(([timer, due]) => {
        // Custom protocols and programs name their timers. A store timer packs a purpose and an instance into
        // its number. Any other timer has no name to show.
        const name = hostedNode?.timerName?.(timer);
        if (name !== undefined) return [{ purpose: name, instance: 0, due }];
        const purpose = TRACE_FORMAT.getTimerPurpose(timer);
        return purpose === undefined
          ? []
          : [{ purpose, instance: TRACE_FORMAT.getTimerInstance(timer), due }];
      })
      .sort((a, b) => a.due - b.due || a.instance - b.instance),
  };
}
