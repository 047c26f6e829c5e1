import type { NodeId } from '../../base/model/ids.ts';

/** Measures the share of a node's packets that the network has lately lost. Checkers see no packets themselves. */
export class LossMeter {
  readonly #windows: readonly number[];
  readonly #longestWindow: number;
  /** The ticks of recent packets in ascending order: those from a node under its ID, and those to it under the negative. */
  readonly #sent = new Map<number, number[]>();
  readonly #lost = new Map<number, number[]>();

  /** @param windows the lengths, in ticks, of the periods over which a share is measured */
  constructor(windows: readonly number[]) {
    this.#windows = windows;
    this.#longestWindow = Math.max(...windows);
  }

  addSent(tick: number, from: NodeId, to: NodeId): void {
    this.#add(this.#sent, from, tick);
    this.#add(this.#sent, 0 - to, tick);
  }

  addLost(tick: number, from: NodeId, to: NodeId): void {
    this.#add(this.#lost, from, tick);
    this.#add(this.#lost, 0 - to, tick);
  }

  /** Returns the highest share among these nodes, both directions, and the windows that end now. */
  getLostShare(now: number, nodes: readonly NodeId[]): number {
    let highest = 0;
    for (const flow of nodes.flatMap((node) => [node, 0 - node]))
      for (const window of this.#windows) {
        const lostCount = countSince(this.#lost.get(flow) ?? [], now - window);
        const sentCount = countSince(this.#sent.get(flow) ?? [], now - window);
        highest = Math.max(highest, lostCount / Math.max(1, lostCount, sentCount));
      }
    return highest;
  }

  #add(ticksByFlow: Map<number, number[]>, flow: number, now: number): void {
    const ticks = ticksByFlow.get(flow) ?? [];
    if (ticks.push(now) === 1) ticksByFlow.set(flow, ticks);
    if (now - (ticks[0] ?? now) > 2 * this.#longestWindow)
      ticks.splice(0, ticks.length - countSince(ticks, now - this.#longestWindow));
  }
}

function countSince(ticks: readonly number[], firstTick: number): number {
  return ticks.length - 1 - ticks.findLastIndex((tick) => tick < firstTick);
}
