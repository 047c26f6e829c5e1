/**
 * Searches for an order of nodes under two kinds of constraints: facts, which are edges that must hold, and
 * choices, of which one alternative must hold. Choices are requested one by one, so a caller can leave out all
 * that the current order already satisfies. After a dead end the search returns to the latest choice that
 * contributed to it (conflict-directed backjumping; Prosser, 1993). The nodes of these conflicts are the proof
 * that no order exists.
 */
import { must } from '../../base/lib/assert.ts';
import { IncrementalOrder } from './incremental-order.ts';

/** The demand that node `from` precedes node `to`. */
export interface Precedence {
  readonly from: number;
  readonly to: number;
  /** The depth of an earlier choice, if the demand follows from the alternative that was taken there. */
  readonly dependsOn?: number;
}

export interface Choice {
  /** The likeliest first. */
  readonly alternatives: readonly (readonly Precedence[])[];
  /** Nodes that belong in the proof if this choice does. */
  readonly subjects: readonly number[];
}

export type OrderResult =
  | { readonly kind: 'found' }
  | { readonly kind: 'out-of-budget' }
  | { readonly kind: 'impossible'; readonly nodes: ReadonlySet<number> };

/** Why alternatives failed: the depths of the choices and the nodes on their cycles. */
interface Conflict {
  readonly depths: Set<number>;
  readonly nodes: Set<number>;
}

interface Frame {
  readonly choice: Choice;
  readonly firstEdge: number;
  /** The index of the current alternative. */
  taken: number;
  conflict?: Conflict;
}

/** The origins of edges that are facts. A proof leaves out the inner nodes of a run of transitive edges. */
const FACT = -1;
const TRANSITIVE_FACT = -2;

export class OrderSearch {
  readonly order: IncrementalOrder;
  /** By edge: the depth of its choice, `FACT` or `TRANSITIVE_FACT`. */
  readonly #origins: number[] = [];
  /** By edge of a choice: its `dependsOn`. */
  readonly #dependencies = new Map<number, number | undefined>();
  readonly #frames: Frame[] = [];
  #contradiction: Conflict | undefined;

  /** @param times see `IncrementalOrder` */
  constructor(times: readonly number[]) {
    this.order = new IncrementalOrder(times);
  }

  /** @param kind `transitive` for an order that needs no explanation, such as real time */
  addFact(from: number, to: number, kind: 'direct' | 'transitive' = 'direct'): void {
    if (this.#contradiction !== undefined) return;
    const path = this.order.add(from, to, kind === 'direct' ? 1 : 0);
    if (path === undefined) this.#origins.push(kind === 'direct' ? FACT : TRANSITIVE_FACT);
    else this.#contradiction = this.#addCycle(createConflict(), { from, to }, path);
  }

  /** Returns the index of the alternative that is currently taken at this depth. */
  getTaken(depth: number): number {
    return must(this.#frames[depth], 'choice').taken;
  }

  /**
   * Call once, after adding all facts.
   * @param nextChoice gets the number of choices taken so far, and returns undefined if the order is complete
   */
  run(nextChoice: (depth: number) => Choice | undefined, maxSteps: number): OrderResult {
    if (this.#contradiction !== undefined) return { kind: 'impossible', nodes: this.#contradiction.nodes };
    const frames = this.#frames;
    const lastStep = this.order.steps + maxSteps;
    for (let choice = nextChoice(0); choice !== undefined; choice = nextChoice(frames.length)) {
      let frame: Frame = { choice, firstEdge: this.order.edgeCount, taken: -1 };
      frames.push(frame);
      while (!this.#takeNextAlternative(frame)) {
        const { depths, nodes } = frame.conflict ?? createConflict();
        for (const node of frame.choice.subjects) nodes.add(node);
        depths.delete(frames.length - 1);
        if (depths.size === 0) return { kind: 'impossible', nodes };
        frames.length = [...depths].reduce((a, b) => Math.max(a, b)) + 1;
        frame = must(frames.at(-1), 'choice');
        frame.conflict ??= createConflict();
        for (const depth of depths) frame.conflict.depths.add(depth);
        for (const node of nodes) frame.conflict.nodes.add(node);
        this.order.steps += depths.size + nodes.size;
      }
      if (this.order.steps > lastStep) return { kind: 'out-of-budget' };
    }
    return { kind: 'found' };
  }

  /** Replaces the edges of the last frame by those of its next possible alternative, if there is one. */
  #takeNextAlternative(frame: Frame): boolean {
    const { alternatives } = frame.choice;
    for (frame.taken++; frame.taken < alternatives.length; frame.taken++) {
      this.order.truncate(frame.firstEdge);
      if (alternatives[frame.taken]?.every((precedence) => this.#tryAdd(precedence, frame))) return true;
    }
    return false;
  }

  #tryAdd(precedence: Precedence, frame: Frame): boolean {
    const edge = this.order.edgeCount;
    const path = this.order.add(precedence.from, precedence.to);
    if (path !== undefined) {
      frame.conflict = this.#addCycle(frame.conflict ?? createConflict(), precedence, path);
      return false;
    }
    this.#origins[edge] = this.#frames.length - 1;
    this.#dependencies.set(edge, precedence.dependsOn);
    return true;
  }

  /** Adds to `conflict` the cycle that a precedence would close with `path`. */
  #addCycle(conflict: Conflict, { from, to, dependsOn }: Precedence, path: readonly number[]): Conflict {
    conflict.nodes.add(from).add(to);
    if (dependsOn !== undefined) conflict.depths.add(dependsOn);
    for (const [index, edge] of path.entries()) {
      const origin = this.#origins[edge] ?? FACT;
      const isInner = origin === TRANSITIVE_FACT && this.#origins[path[index + 1] ?? -1] === TRANSITIVE_FACT;
      if (!isInner) conflict.nodes.add(this.order.getTarget(edge));
      if (origin >= 0) conflict.depths.add(origin).add(this.#dependencies.get(edge) ?? origin);
    }
    return conflict;
  }
}

function createConflict(): Conflict {
  return { depths: new Set(), nodes: new Set() };
}
