import type { NodeId } from '../../core/ids.ts';
import { count } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import { addToList } from '../collections.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import type { AgreementOptions } from './ring-agreement.ts';
import type { IndexedNote, TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

type AdoptedEpoch = IndexedNote<'epoch-adopted'>;

/**
 * The epochs of the agreed ring form one sequence. An epoch has the same current and future owners at every node. The
 * epochs of each node increase. The owners of an epoch are the current or the future owners of the previous one. At the
 * end, all running owners are in the same epoch, and no change is pending.
 * A node whose disk had corrupt entries may have returned to an earlier epoch. Source: Lamport, Malkhi, Zhou,
 * Reconfiguring a state machine, SIGACT News 2010.
 */
export function checkAgreedRing(
  trace: TraceIndex,
  { clusterOf = () => '' }: AgreementOptions = {},
): Judgement {
  const rings = new Map<string, AdoptedEpoch[]>();
  for (const epoch of trace.adoptedEpochs) {
    const cluster = clusterOf(epoch.event.node);
    addToList(rings, cluster, epoch);
  }
  let verdict: Verdict<TraceWitness> = rings.size === 0 ? vacuous('no ring was agreed on') : holds;
  let epochs = 0;
  for (const adopted of rings.values()) {
    const firstAdoptions = firstByEpoch(adopted);
    epochs += firstAdoptions.size;
    if (verdict.kind !== 'holds') continue;
    const witness =
      findConflict(adopted, firstAdoptions) ??
      findRegression(adopted, trace) ??
      findUnannouncedOwners(firstAdoptions) ??
      findUnsettledEnd(adopted, trace);
    if (witness !== undefined) verdict = broken(witness);
  }
  return { verdict, seen: count(epochs, 'epoch') };
}

/** For each epoch number, the first adoption of that epoch by any node. */
function firstByEpoch(adopted: readonly AdoptedEpoch[]): ReadonlyMap<number, AdoptedEpoch> {
  const firstAdoptions = new Map<number, AdoptedEpoch>();
  for (const epoch of adopted)
    if (!firstAdoptions.has(epoch.note.epoch)) firstAdoptions.set(epoch.note.epoch, epoch);
  return firstAdoptions;
}

function findConflict(
  adopted: readonly AdoptedEpoch[],
  firstAdoptions: ReadonlyMap<number, AdoptedEpoch>,
): TraceWitness | undefined {
  for (const epoch of adopted) {
    const firstAdoption = firstAdoptions.get(epoch.note.epoch);
    if (firstAdoption !== undefined && formatRing(firstAdoption) !== formatRing(epoch))
      return createWitness('two epochs of one number', firstAdoption, epoch);
  }
  return undefined;
}

function findRegression(
  adopted: readonly AdoptedEpoch[],
  { corruptDisks }: TraceIndex,
): TraceWitness | undefined {
  const latestEpochs = new Map<NodeId, AdoptedEpoch>();
  for (const epoch of adopted) {
    const { node } = epoch.event;
    const previousEpoch = latestEpochs.get(node);
    latestEpochs.set(node, epoch);
    if (previousEpoch === undefined || previousEpoch.note.epoch < epoch.note.epoch) continue;
    const isExcused = corruptDisks.some(
      ({ position, event }) =>
        event.node === node && position > previousEpoch.position && position < epoch.position,
    );
    if (!isExcused) return createWitness('a node that went back to an earlier epoch', previousEpoch, epoch);
  }
  return undefined;
}

function findUnannouncedOwners(firstAdoptions: ReadonlyMap<number, AdoptedEpoch>): TraceWitness | undefined {
  for (const [number, epoch] of firstAdoptions) {
    const previousEpoch = firstAdoptions.get(number - 1);
    if (previousEpoch === undefined) continue;
    const { owners, target = owners } = previousEpoch.note;
    const allowed = [owners.join(), target.join()];
    if (!allowed.includes(epoch.note.owners.join()))
      return createWitness('owners that the epoch before did not name', previousEpoch, epoch);
  }
  return undefined;
}

/** A change that is still pending at the end, or running owners in different epochs. */
function findUnsettledEnd(
  adopted: readonly AdoptedEpoch[],
  { surveys }: TraceIndex,
): TraceWitness | undefined {
  const latestEpochs = new Map<number, AdoptedEpoch>();
  for (const epoch of adopted) latestEpochs.set(epoch.event.node, epoch);
  const finalEpochs = surveys.flatMap(({ node }) => latestEpochs.get(node) ?? []);
  const [highest] = [...finalEpochs].sort((a, b) => b.note.epoch - a.note.epoch);
  if (highest === undefined) return undefined;
  if (highest.note.target !== undefined) return createWitness('a change that is pending at the end', highest);
  const outdatedEpoch = finalEpochs.find(
    ({ event, note }) => note.epoch !== highest.note.epoch && highest.note.owners.includes(event.node),
  );
  return outdatedEpoch && createWitness('live owners in different epochs', outdatedEpoch, highest);
}

function formatRing({ note: { owners, target } }: AdoptedEpoch): string {
  return target === undefined ? owners.join() : `${owners.join()} to ${target.join()}`;
}

function createWitness(kind: string, ...epochs: readonly AdoptedEpoch[]): TraceWitness {
  const texts = epochs.map(
    (epoch) => `node ${epoch.event.node} is in epoch ${epoch.note.epoch} of ${formatRing(epoch)}`,
  );
  const events: readonly RareEvent[] = epochs.map(({ event }) => event);
  return { kind, why: texts.join(', then '), events };
}
