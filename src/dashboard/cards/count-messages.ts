import type { EventLog } from '../../explore/recorded/event-log.ts';
import { getKindCode } from '../../explore/recorded/event-log.ts';
import type { NodeRows } from '../world/node-rows.ts';

const SENT = getKindCode('sent');
const RECEIVED = getKindCode('received');

/** The numbers of messages of each node, by row. */
export interface Load {
  readonly sent: Int32Array;
  readonly received: Int32Array;
}

/** Counts the messages of each node in the events `from` … `to - 1`. */
export function countMessages({ kind, node }: EventLog, rows: NodeRows, from: number, to: number): Load {
  const sent = new Int32Array(rows.count);
  const received = new Int32Array(rows.count);
  for (let at = from; at < to; at += 1) {
    const counts = kind[at] === SENT ? sent : kind[at] === RECEIVED ? received : undefined;
    if (counts === undefined) continue;
    const row = rows.rowOf(node[at] as number);
    if (row >= 0) counts[row] = (counts[row] as number) + 1;
  }
  return { sent, received };
}
