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
 * Checks that nodes agree on one sequence of epochs. An epoch is a numbered ring configuration: its owners,
 * plus the target owners while a change is pending.
 *
 * - An epoch number means the same configuration on every node.
 * - Each node's epoch only increases, unless its disk was corrupted.
 * - An epoch's owners are the owners or the target of the previous epoch.
 * - At the end of the run, all live owners are in the same epoch and no change is pending.
 *
 * Source: Lamport, Malkhi, Zhou, Reconfiguring a state machine, SIGACT News 2010.
 */
export function checkAgreedRing(
  trace: TraceIndex,
  { clusterOf = () => '' }: AgreementOptions = {},
): Judgement {
  const adoptionsByCluster = new Map<string, AdoptedEpoch[]>();
  for (const epoch of trace.adoptedEpochs) {
    const cluster = clusterOf(epoch.event.node);
    addToList(adoptionsByCluster, cluster, epoch);
  }
  let verdict: Verdict<TraceWitness> =
    adoptionsByCluster.size === 0 ? vacuous('no ring was agreed on') : holds;
  let epochCount = 0;
  for (const adoptions of adoptionsByCluster.values()) {
    const firstAdoptions = firstByEpoch(adoptions);
    epochCount += firstAdoptions.size;
    if (verdict.kind !== 'holds') continue;
    const witness =
      findConflict(adoptions, firstAdoptions) ??
      findRegression(adoptions, trace) ??
      findUnannouncedOwners(firstAdoptions) ??
      findUnsettledEnd(adoptions, trace);
    if (witness !== undefined) verdict = broken(witness);
  }
  return { verdict, seen: count(epochCount, 'epoch') };
}

/** Returns the first adoption of each epoch number by any node. */
function firstByEpoch(adoptions: readonly AdoptedEpoch[]): ReadonlyMap<number, AdoptedEpoch> {
  const firstAdoptions = new Map<number, AdoptedEpoch>();
  for (const epoch of adoptions)
    if (!firstAdoptions.has(epoch.note.epoch)) firstAdoptions.set(epoch.note.epoch, epoch);
  return firstAdoptions;
}

function findConflict(
  adoptions: readonly AdoptedEpoch[],
  firstAdoptions: ReadonlyMap<number, AdoptedEpoch>,
): TraceWitness | undefined {
  for (const epoch of adoptions) {
    const firstAdoption = firstAdoptions.get(epoch.note.epoch);
    if (firstAdoption !== undefined && formatRing(firstAdoption) !== formatRing(epoch))
      return createWitness('two epochs of one number', firstAdoption, epoch);
  }
  return undefined;
}

function findRegression(
  adoptions: readonly AdoptedEpoch[],
  { corruptDisks }: TraceIndex,
): TraceWitness | undefined {
  const latestEpochs = new Map<NodeId, AdoptedEpoch>();
  for (const epoch of adoptions) {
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
  for (const [epochNumber, epoch] of firstAdoptions) {
    const previousEpoch = firstAdoptions.get(epochNumber - 1);
    if (previousEpoch === undefined) continue;
    const { owners, target = owners } = previousEpoch.note;
    const allowedOwners = [owners.join(), target.join()];
    if (!allowedOwners.includes(epoch.note.owners.join()))
      return createWitness('owners that the epoch before did not name', previousEpoch, epoch);
  }
  return undefined;
}

/** Returns a witness if the run ends with a pending change, or with live owners in different epochs. */
function findUnsettledEnd(
  adoptions: readonly AdoptedEpoch[],
  { surveys }: TraceIndex,
): TraceWitness | undefined {
  const latestEpochs = new Map<number, AdoptedEpoch>();
  for (const epoch of adoptions) latestEpochs.set(epoch.event.node, epoch);
  const finalEpochs = surveys.flatMap(({ node }) => latestEpochs.get(node) ?? []);
  const [highestEpoch] = [...finalEpochs].sort((a, b) => b.note.epoch - a.note.epoch);
  if (highestEpoch === undefined) return undefined;
  if (highestEpoch.note.target !== undefined)
    return createWitness('a change that is pending at the end', highestEpoch);
  const outdatedEpoch = finalEpochs.find(
    ({ event, note }) =>
      note.epoch !== highestEpoch.note.epoch && highestEpoch.note.owners.includes(event.node),
  );
  return outdatedEpoch && createWitness('live owners in different epochs', outdatedEpoch, highestEpoch);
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
