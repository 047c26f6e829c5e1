import { must } from '../../../base/lib/assert.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { Settings } from '../settings.ts';
import { expectsNextWrite, isReceiptCell } from './cell-records.ts';
import type { ConsensusProposal } from './consensus-proposal.ts';
import { MAX_PREPARED_CHARACTERS } from './prepared-ballots.ts';
import type { VersionClock } from './version-clock.ts';

/** Begins phase 2: asks the replicas to store the planned record, and for some cells to promise the next ballot too. */
export function sendAccept(
  proposal: ConsensusProposal,
  { settings, clock }: { readonly settings: Settings; readonly clock: VersionClock },
  now: Tick,
  effects: Effects,
): void {
  const ballot = must(proposal.ballot, 'ballot');
  const { record: planned, writes, outcomes } = must(proposal.plan, 'plan');
  const record = must(planned, 'record to propose');
  for (const write of writes)
    write.sent.push({ ballot, version: must(outcomes.get(write)?.version, 'version') });
  const { keyQuorum, targets } = proposal;
  const { replicas } = keyQuorum;
  const lastWrite = writes.at(-1);
  const { request } = lastWrite ?? proposal;
  proposal.stage = 'accepting';
  proposal.refusedBy.length = 0;
  proposal.askedAt = now;
  const verb = lastWrite?.operation.kind ?? 'read';
  const { incarnations } = targets;
  const accept: Message = { kind: 'accept', request, verb, record, replicas, incarnations };
  // Not for every write, since a promise that stays unused makes each repair of the key take a ballot.
  const preparesNext =
    lastWrite !== undefined &&
    expectsNextWrite(record, settings.cellPrefix) &&
    (record.value?.length ?? 0) <= MAX_PREPARED_CHARACTERS;
  const nextBallot = preparesNext ? clock.next(now) : undefined;
  proposal.nextBallot = nextBallot;
  const message = nextBallot === undefined ? accept : { nextBallot, ...accept };
  // Such a record is seldom read and soon replaced, so the majority that has just replied is enough.
  const hasSpares =
    preparesNext &&
    proposal.isFirstBallot &&
    !settings.queryAsksAll &&
    isReceiptCell(record.key, settings.cellPrefix);
  const isSpare = (replica: NodeId): boolean => proposal.replies.every(({ from }) => from !== replica);
  proposal.sendRequest(effects, hasSpares ? replicas.filter(isSpare) : undefined, message);
}
