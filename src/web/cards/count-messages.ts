import { type EventLog, getKindCode } from '../../runner/report/recording/event-log.ts';
import type { NodeRows } from '../world/node-rows.ts';

const SENT = getKindCode('sent');
const RECEIVED = getKindCode('received');

/** The number of messages that each node sent and received, indexed by its row in `NodeRows`. */
export interface MessageCounts {
  readonly sent: Int32Array;
  readonly received: Int32Array;
}

/** Counts the messages of each node among the events in [from, to), for the node cards. */
export function countMessages(
  { kind, node }: EventLog,
  rows: NodeRows,
  from: number,
  to: number,
): MessageCounts {
  const sent = new Int32Array(rows.count);
  const received = new Int32Array(rows.count);
  for (let eventIndex = from; eventIndex < to; eventIndex += 1) {
    if (kind[eventIndex] !== SENT && kind[eventIndex] !== RECEIVED) continue;
    const counts = kind[eventIndex] === SENT ? sent : received;
    const row = rows.rowOf(node[eventIndex] as number);
    if (row >= 0) counts[row] = (counts[row] as number) + 1;
  }
  return { sent, received };
}
