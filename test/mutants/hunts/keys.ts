import { type Key, key } from '../../../src/base/model/ids.ts';
import { DEFAULT_SEAT } from '../../../src/store/node/core/membership/seat.ts';
import { Ring } from '../../../src/store/node/core/ring/ring.ts';
import { DRILL } from '../../../src/store/node/profiles.ts';
import { sliceOfKey } from '../../../src/store/node/repair/hash-tree.ts';

/** The owners of a key, the PRIMARY first, where hosts 1 … `hosts` are the group. */
export function createOwnerLookup(hosts: number): (key: Key) => readonly number[] {
  const ids = Int32Array.from({ length: hosts }, (_, index) => index + 1);
  const ring = new Ring({ ids, seats: ids.map(() => DEFAULT_SEAT) }, DRILL.tokensPerNode);
  return (of) => ring.preferenceList(of, DRILL.replicas);
}

/**
 * Keys of one slice: one to delete, others that share exactly one owner with it, and the hosts that own none of them.
 */
export interface HalfOwnedSlice {
  readonly deleted: Key;
  readonly kept: readonly Key[];
  readonly nonOwners: readonly number[];
}

const KEYS_FOR_SLICES = 3000;

/** Finds such slices among some thousand keys, for a ring of the hosts 1 … `hosts`. */
export function findHalfOwnedSlices(hosts: number): readonly HalfOwnedSlice[] {
  const ownersOf = createOwnerLookup(hosts);
  const slices = new Map<number, Key[]>();
  for (let nth = 0; nth < KEYS_FOR_SLICES; nth += 1) {
    const next = key(`s${nth}`);
    const keys = slices.get(sliceOfKey(next));
    if (keys === undefined) slices.set(sliceOfKey(next), [next]);
    else keys.push(next);
  }
  return [...slices.values()].flatMap(([deleted, ...others]) => {
    if (deleted === undefined) return [];
    const owners = ownersOf(deleted);
    const kept = others.filter(
      (other) => ownersOf(other).filter((owner) => owners.includes(owner)).length === 1,
    );
    const concerned = [...owners, ...kept.flatMap(ownersOf)];
    const nonOwners = Array.from({ length: hosts }, (_, index) => index + 1).filter(
      (host) => !concerned.includes(host),
    );
    return kept.length > 0 ? [{ deleted, kept, nonOwners }] : [];
  });
}

const KEYS_FOR_PAIRS = 400;

/** Pairs of keys that share a slice, and thus a purge floor. */
export const SAME_SLICE_PAIRS: readonly (readonly [Key, Key])[] = findSameSlicePairs();

function findSameSlicePairs(): readonly (readonly [Key, Key])[] {
  const first = new Map<number, Key>();
  const pairs: (readonly [Key, Key])[] = [];
  for (let nth = 0; nth < KEYS_FOR_PAIRS; nth += 1) {
    const next = key(`p${nth}`);
    const other = first.get(sliceOfKey(next));
    if (other === undefined) first.set(sliceOfKey(next), next);
    else {
      first.delete(sliceOfKey(next));
      pairs.push([other, next]);
    }
  }
  return pairs;
}
