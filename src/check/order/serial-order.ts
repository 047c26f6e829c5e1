/**
 * Decides whether operations on registers with unique values have a serial order, or an order of snapshots.
 * Each read names its write, so what remains open is the order of the versions of each key. If version A
 * precedes version B, then A's writer commits before B's begins, and A's readers begin before B's writer
 * commits. In a serial order a transaction begins and commits at once. Versions that must be neighbors are
 * joined into runs, and two runs of a key become a choice only if the current order has them overlap.
 * Sources: Papadimitriou, JACM 1979 (polygraphs); Tan et al., Cobra, OSDI 2020; Huang et al., PolySI, VLDB 2023.
 */
import { must } from '../../base/lib/assert.ts';
import type { ClientOperation } from '../operation.ts';
import { findSessionPredecessors } from './client-order.ts';
import type { IncrementalOrder } from './incremental-order.ts';
import { OrderBuilder } from './order-builder.ts';
import type { Choice, Precedence } from './order-search.ts';

/** A committed value of a key. The numbers are indexes of operations. */
export interface KeyVersion {
  /** Undefined for the initial value. */
  readonly writer: number | undefined;
  readonly readers: readonly number[];
}

export interface VersionedKey {
  /** The initial version first. An operation writes at most one of them. */
  readonly versions: readonly KeyVersion[];
  /** How many versions, from the first on, are known to follow each other. The others come later. */
  readonly orderedCount: number;
}

export interface OrderRules {
  /** Whether operations read a snapshot from before their commit. */
  readonly hasSnapshots: boolean;
  /** What else the order must respect. */
  readonly respects: 'nothing' | 'sessions' | 'real-time';
}

export type SerialOrderResult =
  | { readonly kind: 'found' | 'out-of-budget' }
  | { readonly kind: 'impossible'; readonly operations: readonly ClientOperation[] };

/** A few seconds, and more for long histories. */
const MIN_STEPS = 30_000_000;
const STEPS_PER_OPERATION = 500;

/** @param operations in call order */
export function findSerialOrder(
  operations: readonly ClientOperation[],
  keys: readonly VersionedKey[],
  rules: OrderRules,
  maxSteps = MIN_STEPS + STEPS_PER_OPERATION * operations.length,
): SerialOrderResult {
  const graph = new VersionGraph(operations, keys, rules);
  const runsByKey = keys.map((key) => graph.addKey(key)).filter(({ length }) => length > 1);
  const search = graph.builder.build();
  const choices = listOverlaps(runsByKey, search.order);
  const result = search.run(() => choices.next().value, maxSteps);
  if (result.kind !== 'impossible') return result;
  const indexes = [...result.nodes].flatMap((node) => graph.findOperation(node) ?? []);
  return { kind: 'impossible', operations: indexes.flatMap((index) => operations[index] ?? []) };
}

/** Versions of a key that directly follow each other. All numbers are nodes. */
interface Run {
  /** The beginning and the commit of the first writer. */
  readonly begin: number;
  readonly firstCommit: number;
  readonly lastCommit: number;
  /** A node that follows the last commit and the readers of the last version. */
  readonly end: number;
}

/** The nodes and facts of the search. Node i is the commit of operation i. */
class VersionGraph {
  readonly builder: OrderBuilder;
  readonly #operationCount: number;
  /** The beginning of operation i is node i plus this. */
  readonly #beginOffset: number;
  /** By the node that ends a version: its writer, who belongs in a proof that passes through it. */
  readonly #writerByEnd: (number | undefined)[] = [];

  constructor(operations: readonly ClientOperation[], keys: readonly VersionedKey[], rules: OrderRules) {
    const builder = new OrderBuilder(operations);
    this.builder = builder;
    this.#operationCount = operations.length;
    this.#beginOffset = rules.hasSnapshots ? operations.length : 0;
    placeOpenWrites(operations, keys, builder.times);
    if (rules.hasSnapshots)
      for (const index of operations.keys())
        builder.addFact(builder.addNode((builder.times[index] ?? 0) - 0.25), index, 'transitive');
    if (rules.respects === 'real-time') builder.addRealTime((index) => this.#getBegin(index));
    if (rules.respects === 'sessions')
      for (const [index, predecessor] of findSessionPredecessors(operations).entries())
        if (predecessor !== undefined) builder.addFact(predecessor, this.#getBegin(index), 'transitive');
  }

  findOperation(node: number): number | undefined {
    if (node < this.#operationCount) return node;
    const begun = node - this.#beginOffset;
    return begun < this.#operationCount ? begun : this.#writerByEnd[node];
  }

  /** Adds the facts about a key. Returns the runs whose order is open, which all follow the initial one. */
  addKey(key: VersionedKey): Run[] {
    const { versions } = key;
    const successors = findSuccessors(key);
    const followers = new Set(successors.values());
    const ends = new Map(
      versions.map((version) => [version, this.#addVersion(version, successors.get(version))]),
    );
    const [initialLast, ...runs] = versions
      .filter((version) => !followers.has(version))
      .map((first) => {
        let last = first;
        for (let next = successors.get(last); next !== undefined; next = successors.get(last)) last = next;
        return { first, last };
      });
    const initial = must(initialLast, 'initial version').last;
    return runs.map(({ first, last }) => {
      const firstCommit = must(first.writer, 'writer');
      this.#addOverwrite(initial, must(ends.get(initial), 'end of a version'), firstCommit);
      const end = must(ends.get(last), 'end of a version');
      return {
        begin: this.#getBegin(firstCommit),
        firstCommit,
        lastCommit: must(last.writer, 'writer'),
        end,
      };
    });
  }

  /** Returns the node that ends the version. */
  #addVersion(version: KeyVersion, successor: KeyVersion | undefined): number {
    const { builder } = this;
    const { writer, readers } = version;
    const otherReaders = readers.filter((reader) => reader !== successor?.writer);
    const writtenAt = writer === undefined ? -1 : (builder.times[writer] ?? 0);
    const end = builder.addNode(
      otherReaders.reduce((time, reader) => Math.max(time, builder.times[reader] ?? 0), writtenAt),
    );
    this.#writerByEnd[end] = writer;
    if (writer !== undefined) for (const reader of readers) builder.addFact(writer, this.#getBegin(reader));
    for (const reader of otherReaders) builder.addFact(this.#getBegin(reader), end);
    if (successor?.writer !== undefined) this.#addOverwrite(version, end, successor.writer);
    return end;
  }

  #addOverwrite({ writer }: KeyVersion, end: number, nextWriter: number): void {
    if (writer !== undefined) this.builder.addFact(writer, this.#getBegin(nextWriter));
    this.builder.addFact(end, nextWriter);
  }

  #getBegin(index: number): number {
    return index + this.#beginOffset;
  }
}

/** An operation that never returned starts out just before the first return of one that read from it. */
function placeOpenWrites(
  operations: readonly ClientOperation[],
  keys: readonly VersionedKey[],
  times: number[],
): void {
  const placed = new Set<number>();
  for (const { versions } of keys)
    for (const { writer, readers } of versions) {
      if (writer === undefined || operations[writer]?.outcome === 'ok') continue;
      for (const reader of readers) {
        const time = (times[reader] ?? 0) - 0.5;
        times[writer] = placed.has(writer) ? Math.min(time, times[writer] ?? 0) : time;
        placed.add(writer);
      }
    }
}

/** Maps versions to the next one, if that is given, or if its writer read the version. */
function findSuccessors({ versions, orderedCount }: VersionedKey): ReadonlyMap<KeyVersion, KeyVersion> {
  const successors = new Map<KeyVersion, KeyVersion>();
  const unplaced = new Map(versions.slice(orderedCount).map((version) => [version.writer, version]));
  for (const [index, version] of versions.entries()) {
    const successor =
      index + 1 < orderedCount
        ? versions[index + 1]
        : unplaced.get(version.readers.find((reader) => unplaced.has(reader)));
    if (successor === undefined) continue;
    successors.set(version, successor);
    unplaced.delete(successor.writer);
  }
  return successors;
}

function listPrecedences(earlier: Run, later: Run): readonly Precedence[] {
  return [
    { from: earlier.lastCommit, to: later.begin },
    { from: earlier.end, to: later.firstCommit },
  ];
}

/**
 * Walks along the order, and yields a choice wherever a run begins before the previous one of its key has ended.
 * It goes back as far as a choice has moved nodes. Choices thus come in the order of time, and a dead end undoes
 * only recent ones.
 */
function* listOverlaps(
  runsByKey: readonly (readonly Run[])[],
  order: IncrementalOrder,
): Generator<Choice, undefined> {
  const at = (node: number): number => order.getPosition(node);
  const getMiddle = (run: Run): number => at(run.firstCommit) + Math.max(at(run.lastCommit), at(run.end));
  // For each node, the runs that it starts, each with the runs of its key that have been passed.
  const starts: { readonly run: Run; readonly passed: Run[] }[][] = [];
  for (const runs of runsByKey) {
    const passed: Run[] = [];
    for (const run of runs) {
      while (starts.length <= run.firstCommit) starts.push([]);
      starts[run.firstCommit]?.push({ run, passed });
    }
  }
  const trail: { readonly position: number; readonly passed: Run[] }[] = [];
  for (let position = 0; order.getNode(position) !== undefined; position++) {
    order.steps++;
    for (const { run, passed } of starts[order.getNode(position) ?? 0] ?? []) {
      const last = passed.at(-1);
      if (last === undefined || (at(last.lastCommit) < at(run.begin) && at(last.end) < position)) {
        passed.push(run);
        trail.push({ position, passed });
        continue;
      }
      // Try first the order that moves the runs less.
      const [first, second] = getMiddle(last) <= getMiddle(run) ? [last, run] : [run, last];
      order.firstMoved = position;
      yield { alternatives: [listPrecedences(first, second), listPrecedences(second, first)], subjects: [] };
      position = order.firstMoved - 1;
      while ((trail.at(-1)?.position ?? -1) > position) trail.pop()?.passed.pop();
      break;
    }
  }
  return undefined;
}
