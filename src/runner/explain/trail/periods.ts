/** The stretches of a run in which a host was down, paused, stalled, cut off or leading. */
import { must } from '../../../base/lib/assert.ts';
import { groupBy } from '../../../check/collections.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import type { AnyNote } from '../../../sim/trace/kinds.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { createWording } from '../../run/create-wording.ts';
import { describeFault } from '../steps/describe-fault.ts';
import type { Place, WatchedRun } from './sighting.ts';

export type HostCondition = 'crashed' | 'stopped' | 'paused' | 'stalled' | 'cut-off' | 'leading' | 'impaired';

export interface Period {
  readonly condition: HostCondition;
  /** None for a fault of the network other than a partition. */
  readonly hosts: readonly number[];
  /** Set for faults of the network, and for those that `impaired` stands for. */
  readonly text?: string;
  readonly from: Place;
  /** Undefined if it lasts to the end. */
  to?: Place;
}

export function listPeriods({ events, scenario }: WatchedRun): readonly Period[] {
  const wording = createWording(scenario);
  const periods: Period[] = [];
  /** A host that has lost its disk gets a new node ID. */
  const nodeIds = new Map<number, number>();
  const open = new Map<string, Period>();
  for (const [eventIndex, event] of events.entries()) {
    const place = { tick: event.tick, eventIndex };
    const host = 'node' in event ? hostNumber(event.node, scenario.hosts.length) : 0;
    const end = (...ids: readonly string[]): void => {
      for (const id of ids) {
        const period = open.get(id);
        if (period !== undefined && open.delete(id)) period.to = place;
      }
    };
    const begin = (id: string, condition: HostCondition, fields: Partial<Period> = {}): void => {
      end(id);
      const period = { condition, hosts: [host], from: place, ...fields };
      periods.push(period);
      open.set(id, period);
    };
    const stop = (condition: HostCondition): void => {
      if (open.get('leader')?.hosts.includes(host)) end('leader');
      end(`pause ${host}`);
      begin(`process ${host}`, condition);
    };
    switch (event.kind) {
      case 'host-crashed':
        stop('crashed');
        break;
      case 'noted':
        if (endsProcess(event.note)) stop('stopped');
        else if (event.note.kind === 'said' || event.note.kind === 'process-restarted')
          end(`process ${host}`);
        break;
      case 'host-started':
        end(`process ${host}`);
        if (event.node !== (nodeIds.get(host) ?? host))
          periods.push({
            condition: 'impaired',
            hosts: [host],
            text: `${wording.name(host)} starts with an empty disk, or that of another host`,
            from: place,
            to: place,
          });
        nodeIds.set(host, event.node);
        break;
      case 'host-paused':
        begin(`pause ${host}`, 'paused');
        break;
      case 'host-resumed':
        end(`pause ${host}`);
        break;
      case 'leader-changed':
        begin('leader', 'leading');
        break;
      case 'disk-changed':
      case 'clock-changed': {
        const id = `${event.kind} ${host}`;
        const text = `the ${event.kind === 'disk-changed' ? 'disk' : 'clock'} of ${wording.name(host)} has the fault ${event.fault}`;
        if (event.fault === 'sound') end(id);
        else if (event.fault === 'stall') begin(id, 'stalled');
        else begin(id, 'impaired', { text });
        break;
      }
      case 'host-slowed':
        if (event.byTicks === 0) end(`slow ${host}`);
        else begin(`slow ${host}`, 'impaired', { text: `${wording.name(host)} is slow` });
        break;
      case 'fault-installed':
        begin(`link ${event.fault}`, event.groups ? 'cut-off' : 'impaired', {
          hosts: listCutHosts(event.groups ?? []),
          text: describeFault(event, scenario, wording) ?? event.name,
        });
        break;
      case 'fault-removed':
        end(`link ${event.fault}`);
        break;
      case 'healed':
        end(...[...open.keys()].filter((id) => id !== 'leader'));
        break;
      default:
        break;
    }
  }
  return periods;
}

function endsProcess({ kind }: AnyNote): boolean {
  return kind === 'process-killed' || kind === 'process-exited' || kind === 'process-threw';
}

/** Of a partition, a side that is larger than all others does not count as cut off. */
function listCutHosts(groups: readonly (readonly number[])[]): readonly number[] {
  return groups
    .filter((group) => groups.some((other) => other !== group && other.length >= group.length))
    .flat();
}

/** Says how a period of one or several hosts begins. */
export function formatPeriod({ condition, hosts, text = '' }: Period, { names }: Wording): string {
  const isOne = hosts.length === 1;
  switch (condition) {
    case 'crashed':
      return `power fails on ${names(hosts)}`;
    case 'stopped':
      return isOne ? `the process of ${names(hosts)} ends` : `the processes of ${names(hosts)} end`;
    case 'paused':
      return `${names(hosts)} ${isOne ? 'is' : 'are'} paused`;
    case 'stalled':
      return `the ${isOne ? `disk of ${names(hosts)} stalls` : `disks of ${names(hosts)} stall`}`;
    case 'leading':
      return `${names(hosts)} leads`;
    case 'cut-off':
      return `partition: ${text}`;
    case 'impaired':
      return text;
  }
}

/** Joins the periods of hosts to which the same happens at the same time. */
export function joinPeriods(periods: readonly Period[]): readonly Period[] {
  const groups = groupBy(
    periods,
    ({ condition, text, from, to }) => `${condition} ${from.tick} ${to?.tick} ${text}`,
  );
  return [...groups.values()].map((alike) => ({
    ...must(alike.at(-1), 'a period'),
    hosts: alike.flatMap(({ hosts }) => hosts),
  }));
}
