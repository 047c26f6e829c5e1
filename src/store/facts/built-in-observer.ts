import type { NodeId } from '../../base/model/ids.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { isRunning } from '../../sim/world/host.ts';
import { Placement } from '../checks/placement.ts';
import { hasCapacity } from '../node/cache/cache-settings.ts';
import type { Node } from '../node/node.ts';
import type { Note } from '../node/note.ts';
import { resolveSettings } from '../node/profiles.ts';
import { getCycleTicks } from '../node/repair/comparison-cycle.ts';
import type { Settings } from '../node/settings.ts';
import { resolveDesign } from '../simulated/design.ts';
import { getRemovalDeadlineTicks } from '../simulated/detector-limits.ts';
import { explainRepairDelay } from '../simulated/repair-delay.ts';
import type { StoreNode } from '../simulated/store-node.ts';
import type { KeyFate } from './key-watch.ts';
import { findMisplacedKey, findWrongRing, getSettleTicks, isRingComplete } from './ring-audit.ts';
import type { RunFacts } from './run-facts.ts';
import { type Audit, type ObservedRun, StoreObserver } from './store-observer.ts';
import { type Survey, surveyNodes } from './survey.ts';
import { VersionWatch } from './version-watch.ts';
import { WriteAudit } from './write-audit.ts';

/** Judges the built-in store by the versions of its records, and by what its settings promise. */
export class BuiltInObserver extends StoreObserver<StoreNode, StoredRecord> {
  readonly #settings: Settings;
  readonly #versions = new VersionWatch();
  readonly #writeAudit: WriteAudit | undefined;
  #joinsBeforeRequests = 0;
  /** When the rings last changed by consensus. */
  #lastEpochTick = 0;

  constructor(run: ObservedRun<StoreNode>) {
    const { scenario, world } = run;
    const settings = resolveSettings(scenario);
    const { replicas, quorum, readQuorum, writeQuorum, knockEveryRounds } = settings;
    super(
      run,
      { replicas, quorum, readQuorum, writeQuorum, knockEveryRounds },
      getRemovalDeadlineTicks(scenario),
    );
    this.#settings = settings;
    this.#writeAudit = scenario.checksState && new WriteAudit(settings);
    world.effects.onAppend = (node, entry) => {
      if (entry.kind === 'put') this.keys.addCopy(entry.record.key, node, world.now);
    };
  }

  override measure(): RunFacts {
    const facts = super.measure();
    const repairDelay = facts.figures.unrepairedKeys > 0 ? this.#explainRepairDelay() : undefined;
    return { ...facts, design: resolveDesign(this.run.scenario), ...(repairDelay && { repairDelay }) };
  }

  #explainRepairDelay(): string | undefined {
    const { scenario, world } = this.run;
    const members = [...(surveyNodes(this.listRunningNodes()).rings[0]?.members ?? [])];
    const downTicks = members.flatMap((member) => {
      const crashTick = this.members.findCrashTick(member as NodeId);
      return crashTick === undefined ? [] : [world.now - crashTick];
    });
    const changeTicks = this.listFaults().map(({ from, to = from }) => to.tick);
    const calmTicks = world.now - changeTicks.reduce((last, tick) => Math.max(last, tick), 0);
    return explainRepairDelay(scenario, members.length, downTicks, calmTicks);
  }

  /** A node that has left the ring is no longer a part of the store. */
  protected listRunningNodes(): readonly Node[] {
    return this.run.world.hosts
      .filter(isRunning)
      .flatMap(({ node }) => node?.store ?? [])
      .filter((store) => !store.hasLeft || store.firstKeys(1).length > 0);
  }

  protected listFates(survey: Survey<StoredRecord>): readonly KeyFate[] {
    return this.#versions.listFates(survey, this.keys);
  }

  protected measureLargestRingShare(survey: Survey): number {
    return this.#createPlacement(survey).getLargestShare();
  }

  protected audit(survey: Survey<StoredRecord>, fates: readonly KeyFate[]): Audit {
    if (this.#writeAudit === undefined) return { violations: [] };
    if (this.listFaults().some(({ kind, to }) => kind === 'down' && to))
      return { violations: [], unchecked: 'restarted' };
    const settings = this.#settings;
    const { scenario, world } = this.run;
    const stableTicks = world.now - Math.max(this.members.lastChangeTick, this.#lastEpochTick);
    const settledTicks =
      Math.min(stableTicks, this.countQuietTicks()) - getSettleTicks(settings, fates.length);
    const violations = [
      ...this.#writeAudit.listViolations(survey),
      settings.agreedRing ? undefined : findWrongRing(survey, this.members, scenario.hosts.length),
    ];
    if (settledTicks < 0 || !isRingComplete(survey))
      return { violations, unchecked: survey.copies.size > 0 ? 'unsettled' : undefined };
    const [placement, mayLackCopies] = [this.#createPlacement(survey), this.#createExcuse(settledTicks)];
    const misplaced = fates.map((fate) => findMisplacedKey(fate, survey, placement, mayLackCopies(fate)));
    return { violations: [...violations, ...misplaced] };
  }

  #createPlacement({ rings }: Survey): Placement {
    return new Placement([...(rings[0]?.members ?? [])], this.run.scenario.hosts, this.#settings);
  }

  /** Returns a function that says whether the settings allow a correct node to lack a copy of a key in this run. */
  #createExcuse(settledTicks: number): (fate: KeyFate) => boolean {
    const { hintLifeTicks } = this.#settings;
    const size = this.run.scenario.hosts.length;
    const haveRingsDiffered = this.members.falseRemovals > 0 || this.#joinsBeforeRequests < size * (size - 1);
    // Stabilization only serves new replicas. One that has missed a write depends on anti-entropy.
    const mayHaveMissedWrite =
      this.run.recorder.lostCount > 0 ||
      this.listFaults().some(({ kind }) => kind === 'link') ||
      haveRingsDiffered;
    const cycleTicks = getCycleTicks(this.#settings, size - 1);
    const hasCompared = cycleTicks > 0 && settledTicks >= 3 * cycleTicks;
    return ({ isDeleted, currentCopies }) =>
      hasCapacity(this.#settings) ||
      (isDeleted && hintLifeTicks > 0) ||
      (mayHaveMissedWrite && !(hasCompared && currentCopies.length > 0));
  }

  protected override add(event: RareEvent): void {
    super.add(event);
    if (event.kind === 'noted') this.#addNote(event.note as Note, event.node, event.tick);
    else if (event.kind === 'replied') this.#writeAudit?.addReply(event.request, event.outcome);
    else if (event.kind === 'requested') {
      if (this.requestCount === 1) this.#joinsBeforeRequests = this.members.joinCount;
      this.#writeAudit?.addRequest(event.request, event.operation);
    }
  }

  #addNote(note: Note, node: NodeId, tick: number): void {
    if (note.kind === 'member-joined' || note.kind === 'member-removed') return;
    if (note.kind === 'operation-decided' && note.success && note.verb !== 'read' && note.version)
      this.#versions.addAcknowledgement(note.key, { version: note.version, value: note.value });
    else if (note.kind === 'tombstone-purged') this.#versions.addPurge(note.key, note.version);
    else if (note.kind === 'record-evicted') this.#versions.addEviction(note.key);
    else if (note.kind === 'records-sent') this.movedCopyCount += note.records;
    else if (note.kind === 'epoch-adopted') this.#lastEpochTick = tick;
    const store = this.#writeAudit && this.getStore(node);
    if (store !== undefined) this.#writeAudit?.addNote(note, store, tick);
  }
}
