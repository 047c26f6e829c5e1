/** Finds the messages between hosts that hold a value. */

import { must } from '../../../../base/lib/assert.ts';
import { writtenValue } from '../../../../base/model/operation.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import type { Stop } from '../../../../runner/explain/steps/line.ts';
import { listFaultPeriods } from '../../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../../sim/world/node-ids.ts';
import type { PacketMessage } from '../../kernel/kernel.ts';
import type { Packet } from '../../kernel/segment.ts';
import type { Place, Sighting } from './sighting.ts';
import { PieceSearch } from './value-search.ts';

type Sending = Extract<Sighting, { readonly kind: 'sent' }>;

export function followMessages(run: WatchedRun, pattern: RegExp): readonly Sighting[] {
  return [...followStreams(run, pattern), ...followDatagrams(run, pattern)].filter(
    ({ host, to }) => host !== to,
  );
}

/** One direction of a connection. */
interface Stream {
  readonly to: number;
  readonly search: PieceSearch;
  readCount: number;
  /** The messages that are under way, each with the position at which its value ends. */
  readonly unread: { readonly end: number; readonly index: number }[];
}

/** A value counts as received when the process reads it, and not when its packet arrives. */
function followStreams({ sockets = [] }: WatchedRun, pattern: RegExp): readonly Sending[] {
  const sendings: Sending[] = [];
  const connections = new Map<string, Readonly<Record<'client' | 'server', Stream>>>();
  const open = (to: number): Stream => ({ to, search: new PieceSearch(pattern), readCount: 0, unread: [] });
  for (const event of sockets) {
    const { tick, eventIndex, host } = event;
    if (event.kind === 'connect')
      connections.set(event.connection, { client: open(event.server), server: open(host) });
    else if (event.kind === 'write') {
      const stream = connections.get(event.connection)?.[event.side];
      const match = stream?.search.add(event.bytes);
      if (stream === undefined || match === undefined) continue;
      stream.unread.push({ end: match.end, index: sendings.length });
      sendings.push({
        kind: 'sent',
        tick,
        eventIndex,
        host,
        to: stream.to,
        call: { kind: 'send', connection: event.connection },
      });
    } else if (event.kind === 'read') {
      const stream = connections.get(event.connection)?.[event.side === 'client' ? 'server' : 'client'];
      if (stream === undefined) continue;
      stream.readCount += event.byteCount;
      const count = stream.unread.filter(({ end }) => end <= stream.readCount).length;
      for (const { index } of stream.unread.splice(0, count))
        sendings[index] = { ...must(sendings[index], 'a message'), received: { tick, eventIndex } };
    }
  }
  return sendings;
}

function followDatagrams({ events, scenario }: WatchedRun, pattern: RegExp): readonly Sending[] {
  const sendings = new Map<Packet, Sending>();
  const toHost = (node: number): number => hostNumber(node, scenario.hosts.length);
  const stops = listFaultPeriods(events, toHost).filter(({ kind }) => kind === 'stopped');
  for (const [eventIndex, event] of events.entries()) {
    if (event.kind !== 'sent' && event.kind !== 'received') continue;
    const { packet } = event.message as PacketMessage;
    if (packet.kind !== 'datagram' || (packet.data ?? '').search(pattern) < 0) continue;
    const place = { tick: event.tick, eventIndex };
    const sending = sendings.get(packet);
    if (event.kind === 'sent')
      sendings.set(packet, { kind: 'sent', ...place, host: toHost(event.node), to: toHost(event.to) });
    else if (sending !== undefined && sending.received === undefined) {
      const isUnread = stops.some(
        ({ host, from, to }) =>
          host === sending.to && from.eventIndex < eventIndex && eventIndex < (to?.eventIndex ?? Infinity),
      );
      sendings.set(packet, { ...sending, received: place, ...(isUnread && { isUnread }) });
    }
  }
  return [...sendings.values()];
}

/** Returns the call that has sent the last bytes which a client of the workload read before it reported a reply. */
export function findReplyStop(
  { sockets = [], scenario, events }: WatchedRun,
  reply: Place,
): (Stop & Place) | undefined {
  const earlier = sockets.filter(({ eventIndex }) => eventIndex < reply.eventIndex);
  const read = earlier.findLast(
    ({ kind, host }) => kind === 'read' && scenario.hosts[host - 1]?.process?.use === 'workload',
  );
  if (read?.kind !== 'read' || read.tick < reply.tick - 1) return undefined;
  const { connection } = read;
  // A client that waits for the end of its connection may read the reply to another request meanwhile.
  const value = findWrittenValue(events, reply);
  const carriers = earlier.flatMap((event) =>
    value && event.kind === 'write' && event.host === read.host && event.bytes.includes(value)
      ? event.connection
      : [],
  );
  if (carriers.length > 0 && !carriers.includes(connection)) return undefined;
  const own = earlier.filter((event) => event.kind !== 'exit' && event.connection === connection);
  let byteCount = own.reduce(
    (sum, event) => sum + (event.kind === 'read' && event.side === read.side ? event.byteCount : 0),
    0,
  );
  for (const event of own) {
    if (event.kind === 'write' && event.side !== read.side) byteCount -= event.bytes.length;
    const { host, tick, eventIndex } = event;
    if (byteCount <= 0) return { host, tick, eventIndex, call: { kind: 'send', connection } };
  }
  return undefined;
}

function findWrittenValue(events: WatchedRun['events'], { eventIndex }: Place): string | null {
  const reply = events[eventIndex];
  if (reply?.kind !== 'replied') return null;
  const call = events.find((event) => event.kind === 'requested' && event.request === reply.request);
  return call?.kind === 'requested' ? writtenValue(call.operation) : null;
}
