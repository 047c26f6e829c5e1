import type { NodeId } from '../../base/model/ids.ts';
import { groupBy } from '../../check/collections.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import { isRunning } from '../../sim/world/host.ts';
import type { World } from '../../sim/world/world.ts';
import { Placement } from '../checks/placement.ts';
import { hasCapacity } from '../node/cache/cache-settings.ts';
import type { Node } from '../node/node.ts';
import type { Note } from '../node/note.ts';
import { resolveSettings } from '../node/profiles.ts';
import type { Settings } from '../node/settings.ts';
import { getRemovalDeadlineTicks } from '../simulated/detector-limits.ts';
import type { StoreNode } from '../simulated/store-node.ts';
import { countKeys, type KeyFate, KeyWatch, listFatalCrashes } from './key-watch.ts';
import { MemberWatch } from './member-watch.ts';
import { findMisplacedKey, findWrongRing, getSettleTicks, isRingComplete } from './ring-audit.ts';
import type { RunFacts } from './run-facts.ts';
import { countGroups, type Survey, surveyNodes } from './survey.ts';
import { WriteAudit } from './write-audit.ts';

/** Watches a simulated run of the store from outside, and measures its facts. It changes no event of the run. */
export class StoreObserver {
  readonly #scenario: Scenario;
  readonly #settings: Settings;
  readonly #world: World<StoreNode>;
  readonly #recorder: Recorder;
  readonly #members: MemberWatch;
  readonly #keys: KeyWatch;
  readonly #writeAudit: WriteAudit | undefined;
  #requestCount = 0;
  #successCount = 0;
  #joinsBeforeRequests = 0;
  /** When the rings last changed by consensus. */
  #lastEpochTick = 0;

  constructor(scenario: Scenario, world: World<StoreNode>, recorder: Recorder) {
    this.#scenario = scenario;
    this.#settings = resolveSettings(scenario);
    this.#world = world;
    this.#recorder = recorder;
    this.#members = new MemberWatch(getRemovalDeadlineTicks(scenario));
    this.#keys = new KeyWatch(this.#settings.replicas);
    this.#writeAudit = scenario.checksState && new WriteAudit(this.#settings);
    recorder.listen((event) => this.#add(event));
    world.effects.onAppend = (node, entry) => {
      if (entry.kind === 'put') this.#keys.addCopy(entry.record.key, node, world.now);
    };
  }

  /** Returns how many keys now have no current copy, one, and so on up to at least `replicas`. */
  countKeysByCopies(): readonly number[] {
    const { replicas } = this.#settings;
    const fates = this.#keys.listFates(surveyNodes(this.#listRunningNodes()));
    const live = fates.filter(({ isDeleted }) => !isDeleted);
    const byCopies = groupBy(live, ({ currentCopies }) => Math.min(replicas, currentCopies.length));
    return Array.from({ length: replicas + 1 }, (_, copies) => byCopies.get(copies)?.length ?? 0);
  }

  /** Call this when the run has ended. */
  measure(): RunFacts {
    const { replicas, quorum, knockEveryRounds } = this.#settings;
    const { hosts } = this.#scenario;
    const survey = surveyNodes(this.#listRunningNodes());
    const { nodes, rings } = survey;
    const fates = this.#keys.listFates(survey);
    const placement = new Placement([...(rings[0]?.members ?? [])], hosts, this.#settings);
    const groups = countGroups(survey);
    const surviving = fates.filter(({ isDeleted, currentCopies }) => !isDeleted && currentCopies.length > 0);
    const copies = surviving.flatMap(({ currentCopies }) => currentCopies);
    const copyCounts = [...groupBy(copies, ({ holder }) => holder).values()].map(({ length }) => length);
    const clusters = new Set(nodes.map(({ id }) => this.#world.getHostOfNode(id).cluster));
    return {
      figures: {
        ...countKeys(fates, replicas),
        liveNodes: nodes.length,
        rings: rings.length,
        groups,
        ...this.#members.measure(),
        unrepairedKeys: surviving.filter(
          ({ outages, currentCopies }) =>
            outages.length > 0 && currentCopies.length < Math.min(replicas, nodes.length),
        ).length,
        successShare: divide(this.#successCount, this.#requestCount),
        messagesPerNodeTick: divide(this.#recorder.sentCount, this.#members.countNodeTicks(this.#world.now)),
        largestRingShare: nodes.length === 0 ? null : divide(placement.getLargestShare(), 1),
        largestKeyShare: divide(Math.max(0, ...copyCounts), copies.length),
      },
      settings: { replicas, quorum, knockEveryRounds },
      isSplit: groups > clusters.size,
      ringSizes: rings.map(({ members }) => members.length).sort((a, b) => b - a),
      fatalCrashes: listFatalCrashes(fates),
      ...this.#audit(survey, fates, placement),
    };
  }

  #audit(
    survey: Survey,
    fates: readonly KeyFate[],
    placement: Placement,
  ): Pick<RunFacts, 'violations' | 'isPlacementUnchecked'> {
    if (this.#writeAudit === undefined) return { violations: [], isPlacementUnchecked: false };
    const settings = this.#settings;
    const { acts, hosts } = this.#scenario;
    const lastChangeTick = Math.max(this.#members.lastChangeTick, this.#lastEpochTick, acts.at(-1)?.at ?? 0);
    const settledTicks = this.#world.now - lastChangeTick - getSettleTicks(settings, fates.length);
    const isSettled = settledTicks >= 0 && isRingComplete(survey);
    const mayLackCopies = this.#createExcuse(settledTicks);
    const violations = [
      ...this.#writeAudit.listViolations(survey),
      settings.agreedRing ? undefined : findWrongRing(survey, this.#members, hosts.length),
      ...(isSettled ? fates : []).map((fate) =>
        findMisplacedKey(fate, survey, placement, mayLackCopies(fate)),
      ),
    ].filter((violation) => violation !== undefined);
    return {
      violations: [...groupBy(violations, ({ kind }) => kind).values()].flatMap((cases) => cases.slice(0, 1)),
      isPlacementUnchecked: !isSettled && survey.copies.size > 0,
    };
  }

  /** Returns a function that says whether the settings allow a correct node to lack a copy of a key in this run. */
  #createExcuse(settledTicks: number): (fate: KeyFate) => boolean {
    const { antiEntropyIntervalTicks, hintLifeTicks } = this.#settings;
    const size = this.#scenario.hosts.length;
    const haveRingsDiffered =
      this.#members.falseRemovals > 0 || this.#joinsBeforeRequests < size * (size - 1);
    // Stabilization only serves new replicas. One that has missed a write depends on anti-entropy.
    const mayHaveMissedWrite = this.#recorder.lostCount > 0 || haveRingsDiffered;
    // A node compares its records with at most one member in each tick.
    const roundTicks = Math.max(antiEntropyIntervalTicks, size);
    const hasCompared = antiEntropyIntervalTicks > 0 && settledTicks >= 3 * roundTicks;
    return ({ isDeleted, currentCopies }) =>
      hasCapacity(this.#settings) ||
      (isDeleted && hintLifeTicks > 0) ||
      (mayHaveMissedWrite && !(hasCompared && currentCopies.length > 0));
  }

  #add(event: RareEvent): void {
    switch (event.kind) {
      case 'noted':
        return this.#addNote(event.note as Note, event.node, event.tick);
      case 'host-started':
        this.#keys.addStart(event.node);
        return this.#members.addStart(event.node, event.tick);
      case 'host-crashed': {
        const outage = this.#members.addCrash(event.node, event.tick);
        const keys = this.#getStore(event.node)?.allKeys() ?? [];
        if (outage && keys.length > 0) this.#keys.addCrash(outage, keys, this.#listRunningNodes());
        return;
      }
      case 'requested':
        if (this.#requestCount === 0) this.#joinsBeforeRequests = this.#members.joinCount;
        this.#requestCount += 1;
        return this.#writeAudit?.addRequest(event.request, event.operation);
      case 'replied':
        if (event.outcome.kind === 'ok') this.#successCount += 1;
        return this.#writeAudit?.addReply(event.request, event.outcome);
      default:
        return;
    }
  }

  #addNote(note: Note, node: NodeId, tick: number): void {
    if (note.kind === 'member-joined') return this.#members.addJoin(node, note.member, tick);
    if (note.kind === 'member-removed') return this.#members.addRemoval(node, note.member, tick);
    if (note.kind === 'operation-decided' && note.success && note.verb !== 'read' && note.version)
      this.#keys.addAcknowledgement(note.key, { version: note.version, value: note.value });
    else if (note.kind === 'tombstone-purged') this.#keys.addPurge(note.key, note.version);
    else if (note.kind === 'record-evicted') this.#keys.addEviction(note.key);
    else if (note.kind === 'epoch-adopted') this.#lastEpochTick = tick;
    const store = this.#writeAudit && this.#getStore(node);
    if (store !== undefined) this.#writeAudit?.addNote(note, store, tick);
  }

  #getStore(node: NodeId): Node | undefined {
    return this.#world.getHostOfNode(node).node?.store;
  }

  /** A paused node still has its records. A node that has left the ring is no longer a part of the store. */
  #listRunningNodes(): readonly Node[] {
    return this.#world.hosts
      .filter(isRunning)
      .flatMap(({ node }) => node?.store ?? [])
      .filter((store) => !store.hasLeft || store.firstKeys(1).length > 0);
  }
}

/** Rounds to four decimals, which keeps the histograms of a sweep small. */
function divide(part: number, whole: number): number | null {
  return whole === 0 ? null : Math.round((10_000 * part) / whole) / 10_000;
}
