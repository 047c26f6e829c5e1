import { formatCount, formatRanges, joinWithAnd } from '../../../base/lib/words.ts';
import { nodeName } from './name.ts';

/** How text for people refers to the hosts and times of a run. Finished text is never rewritten. */
export interface Wording {
  /** Whether the hosts run the user's services. */
  readonly isOfServices: boolean;
  /** Whether the workload has an adapter, which need not call the host that it is offered. */
  readonly ownClient?: 'the adapter' | 'the command';
  /** `n3`, or `shop1`. */
  readonly name: (node: number) => string;
  /** `n1, n2 and n3`, or `shop1 and db1`. */
  readonly names: (nodes: readonly number[]) => string;
  /** `node 3`, or `shop1`. */
  readonly label: (node: number) => string;
  /** Sorted: `nodes 1–3 and 5`, or `db1, shop1`. */
  readonly labels: (nodes: readonly number[]) => string;
  /** The hosts that start together: `4 nodes`, or `db1, shop1`. */
  readonly group: (nodes: readonly number[]) => string;
  /** `tick 5`, or `5 ms`. Takes a range or a padded number as text. */
  readonly time: (tick: number | string) => string;
  /** `5 ticks`, or `5 ms`. */
  readonly duration: (ticks: number) => string;
}

/** For the store and custom protocols, whose nodes have numbers. */
export const NODE_WORDING: Wording = {
  isOfServices: false,
  name: nodeName,
  names: (nodes) => joinWithAnd(nodes.map(nodeName)),
  label: (node) => `node ${node}`,
  labels: (nodes) => `node${nodes.length === 1 ? '' : 's'} ${formatRanges(nodes)}`,
  group(nodes) {
    return nodes.length > 1 ? formatCount(nodes.length, 'node') : this.labels(nodes);
  },
  time: (tick) => `tick ${tick}`,
  duration: (ticks) => formatCount(ticks, 'tick'),
};

const TIME_COLUMN_DIGITS = 5;

/** Formats a time for the first column of a list of events. */
export function formatTimeColumn(tick: number | string, { time }: Wording): string {
  return time(tick).padEnd(time('').length + TIME_COLUMN_DIGITS);
}
