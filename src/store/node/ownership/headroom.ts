import { Lru } from '../../../base/lib/lru.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Ring } from '../core/ring/ring.ts';
import type { Effects } from '../effect.ts';
import { CEILING_SHARE, FULL_SHARE, hasRoomForHandover } from '../memory-policy.ts';
import type { Epoch, Owner } from './epoch.ts';
import type { MemoryFigures, OwnerReport } from './report-message.ts';

/** How full of live data a removal may leave an owner. One that nobody has asked for must leave room for writes, as long as there is any. */
const MAX_LIVE_SHARES = { automatic: 0.9, 'by-hand': FULL_SHARE };
/** A change counts as stuck after this many ring intervals, in which the reports of all owners arrive. */
const STUCK_INTERVALS = 8;
/** Sums of the same arcs differ by less than this, whatever their order. */
const ROUNDING_ERROR = 1e-9;
const CACHED_RINGS = 16;

/** An owner that a change would overfill. */
export interface Shortage {
  readonly node: NodeId;
  readonly neededBytes: number;
  readonly allowedBytes: number;
  readonly limitBytes: number;
  /** Whether `neededBytes` counts deleted keys too. */
  readonly hasTombstones: boolean;
}

interface HeadroomOptions {
  readonly replicas: number;
  readonly isUp: (node: NodeId) => boolean;
  readonly findReport: (node: NodeId) => OwnerReport | undefined;
  readonly getRing: (owners: readonly Owner[]) => Ring;
}

/** Judges by the owners' reports whether they have the memory for a change of the ring. The README has the argument. */
export class Headroom {
  readonly #options: HeadroomOptions;
  /** The shares of recent rings, since each refused write asks whether an absent owner can be removed. */
  readonly #shares = new Lru<string, ReadonlyMap<NodeId, number>>({ entries: CACHED_RINGS, bytes: Infinity });
  /** For how many intervals of which epoch some owner has had no room. */
  #blocked: { readonly epoch: number; readonly node: NodeId; readonly intervals: number } | undefined;

  constructor(options: HeadroomOptions) {
    this.#options = options;
  }

  /** Returns the first owner that would have no room for the keys that it gains, if `target` replaced `owners`. */
  findShortage(
    owners: readonly Owner[],
    target: readonly Owner[],
    removal: keyof typeof MAX_LIVE_SHARES,
  ): Shortage | undefined {
    const { findReport } = this.#options;
    const reporters = owners.filter(({ id }) => findReport(id)?.isRelearning === false);
    if (reporters.length === 0) return undefined;
    const [sharesBefore, sharesAfter] = [this.#measureShares(owners), this.#measureShares(target)];
    const sum = (getTerm: (node: NodeId) => number | undefined): number =>
      reporters.reduce((total, { id }) => total + (getTerm(id) ?? 0), 0);
    const reportedShare = sum((id) => sharesBefore.get(id));
    const measureRing = (figure: keyof MemoryFigures): number =>
      sum((id) => findReport(id)?.[figure]) / reportedShare;
    const bytesOfRing = { usedBytes: measureRing('usedBytes'), liveBytes: measureRing('liveBytes') };
    // A node of 0.14.0 stops a handover at its limit, whatever fills it.
    const hasTombstones = this.#hasSilentOwner(target);
    const maxLiveShare = reporters.some(({ id }) => isFull(findReport(id)))
      ? FULL_SHARE
      : MAX_LIVE_SHARES[removal];
    for (const { id: node } of target) {
      const report = findReport(node);
      const [before, after] = [sharesBefore.get(node) ?? 0, sharesAfter.get(node) ?? 0];
      if (report === undefined || after <= before + ROUNDING_ERROR) continue;
      const check = (figure: keyof typeof bytesOfRing, maxShare: number): Shortage | undefined => {
        const ownBytes = report.isRelearning || before === 0 ? before * bytesOfRing[figure] : report[figure];
        const neededBytes = Math.round(ownBytes + (after - before) * bytesOfRing[figure]);
        const { limitBytes } = report;
        const allowedBytes = Math.floor(maxShare * limitBytes);
        if (neededBytes <= allowedBytes) return undefined;
        return { node, neededBytes, allowedBytes, limitBytes, hasTombstones: figure === 'usedBytes' };
      };
      const shortage =
        check(hasTombstones ? 'usedBytes' : 'liveBytes', maxLiveShare) ?? check('usedBytes', CEILING_SHARE);
      if (shortage !== undefined) return shortage;
    }
    return undefined;
  }

  /** Returns the owner whose lack of memory keeps the pending change from ending, if there is one. */
  findStuckOwner({ number }: Epoch): NodeId | undefined {
    const blocked = this.#blocked;
    return blocked?.epoch === number && blocked.intervals >= STUCK_INTERVALS ? blocked.node : undefined;
  }

  /** Called once per ring interval. */
  onTimer(epoch: Epoch, effects: Effects): void {
    const node = this.#findBlockingOwner(epoch);
    const intervals = 1 + (this.#blocked?.epoch === epoch.number ? this.#blocked.intervals : 0);
    this.#blocked = node === undefined ? undefined : { epoch: epoch.number, node, intervals };
    if (node !== undefined && intervals === STUCK_INTERVALS)
      effects.note({ kind: 'change-stuck', owner: node });
  }

  #findBlockingOwner({ owners, target, paused }: Epoch): NodeId | undefined {
    if (target === undefined || paused === true) return undefined;
    // If a removal has filled one owner, it has probably filled those that send no figures too.
    const mayHideBlock = target.length < owners.length && this.#hasSilentOwner(target);
    return target.find(({ id }) => {
      const report = this.#options.findReport(id);
      if (report === undefined) return false;
      return mayHideBlock ? isFull(report) : !hasRoomForHandover(report);
    })?.id;
  }

  #hasSilentOwner(owners: readonly Owner[]): boolean {
    const { isUp, findReport } = this.#options;
    return owners.some(({ id }) => isUp(id) && findReport(id) === undefined);
  }

  /** Returns the fraction of all keys of which each owner is a replica. */
  #measureShares(owners: readonly Owner[]): ReadonlyMap<NodeId, number> {
    const name = owners.map(({ id, seat }) => `${id}/${seat}`).join();
    const cached = this.#shares.use(name);
    if (cached !== undefined) return cached;
    const ring = this.#options.getRing(owners);
    const shares = new Map<NodeId, number>();
    for (let arc = 0; arc < ring.arcCount; arc += 1)
      for (const node of ring.preferenceListOfArc(arc, this.#options.replicas))
        shares.set(node, (shares.get(node) ?? 0) + ring.measureArc(arc));
    this.#shares.put(name, shares, 0);
    return shares;
  }
}

function isFull(report: OwnerReport | undefined): boolean {
  return report !== undefined && report.usedBytes >= FULL_SHARE * report.limitBytes;
}
