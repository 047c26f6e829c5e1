/**
 * A run with unfamiliar responses has two histories: in one all of them are errors, and in the other all are results.
 * A result only adds to what the checkers of safety demand, and an error only takes from what `recovery` is given. So
 * a verdict that both histories share also holds for any mixture of the two.
 *
 * If the histories fail by different checkers, a mixture may still pass. One kind of response after the other is then
 * given each of its meanings, until the two histories of the remaining kinds share a failure.
 */

import type { OperationResult } from '../../base/model/operation.ts';
import { writtenValue } from '../../base/model/operation.ts';
import type { EventOf, TraceIndex } from '../../check/trace/trace-index.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { JudgedRow } from './judged-row.ts';

export type Reply = EventOf<'replied'>;
type CheckWith = (getMeaning: (reply: Reply) => string | undefined) => readonly JudgedRow[];

const UNKNOWN: OperationResult = { kind: 'unknown', reason: 'timeout' };
const MISSING: OperationResult = { kind: 'failed', reason: 'not-found' };
/** A run that needs more comparisons of two histories stays undecided. */
const MAX_COMPARISONS = 40;
/** These fail by errors. The others fail by results. */
const CHECKERS_OF_PROGRESS: readonly string[] = ['recovery', 'availability'];

/** Returns the replies with a guess that the run itself has not confirmed. */
export function listGuessedReplies({ requests, recoveryBegan }: TraceIndex): readonly Reply[] {
  const all = [...requests.values()].flatMap(({ requested: [call], replied: [end], gaveUp }) => {
    if (call === undefined || end === undefined || gaveUp.length > 0) return [];
    const { outcome } = end.event;
    const [isRead, isFinal] = [
      call.event.operation.kind === 'read',
      call.position > (recoveryBegan?.position ?? Infinity),
    ];
    return [{ reply: end.event, isRead, isFinal, value: outcome.kind === 'ok' ? outcome.value : null }];
  });
  const final = all.filter(({ isFinal, value }) => isFinal && value !== null);
  const finalWrites = final.filter(({ isRead }) => !isRead);
  const readValues = new Set(final.flatMap(({ isRead, value }) => (isRead ? [value] : [])));
  const written = new Set(
    [...requests.values()].flatMap(
      ({ requested: [call] }) => (call && writtenValue(call.event.operation)) ?? [],
    ),
  );
  const listDrifts = (some: typeof all): readonly string[] =>
    some.flatMap(({ reply }) => reply.guess?.drifts ?? []);
  // The healed cluster is a second baseline. A member that has changed for good, in responses to writes that are read
  // back, is state such as a term, and no outcome.
  const lasting = listDrifts([...new Map(finalWrites.map((write) => [write.reply.node, write])).values()]);
  const stored = listDrifts(finalWrites.filter(({ value }) => readValues.has(value)));
  const isState = (name: string): boolean => lasting.includes(name) && stored.includes(name);
  return all.flatMap(({ reply, isRead, isFinal, value }) => {
    // A host that returns a written value in the end serves its key, whatever it adds.
    const isServed = isRead && isFinal && value !== null && written.has(value);
    return reply.guess === undefined || isServed || reply.guess.drifts?.every(isState) ? [] : [reply];
  });
}

/**
 * @param guessed replies that have two readings
 * @param check runs the checkers with other replies in place of these
 */
export function judgeBothReadings(
  guessed: readonly Reply[],
  check: (reread: ReadonlyMap<Reply, Reply>) => readonly JudgedRow[],
): readonly JudgedRow[] {
  const checkWith: CheckWith = (getMeaning) => {
    const reread = new Map<Reply, Reply>(
      guessed.map((reply) => [reply, { ...reply, outcome: readAs(reply, getMeaning(reply)) }]),
    );
    // Explanations look up the events of a witness in the run.
    const recorded = new Map<RareEvent, RareEvent>([...reread].map(([reply, copy]) => [copy, reply]));
    return check(reread).map((row) =>
      row.witness
        ? {
            ...row,
            witness: {
              ...row.witness,
              events: row.witness.events.map((event) => recorded.get(event) ?? event),
            },
          }
        : row,
    );
  };
  const asErrors = checkWith(() => 'error');
  const asResults = checkWith(() => 'ok');
  const rows = [...new Set([...asErrors, ...asResults].map(({ checker }) => checker))].flatMap((checker) => {
    const isOwn = (row: JudgedRow): boolean => row.checker === checker;
    return compareRows(asErrors.filter(isOwn), asResults.filter(isOwn), guessed);
  });
  const isOpenFailure = ({ checker, witness, met }: JudgedRow): boolean =>
    witness !== undefined && !met && rows.some((row) => row.checker === checker && row.restsOnGuess);
  const listFailures: CheckWith = (getMeaning) => checkWith(getMeaning).filter(isOpenFailure);
  if (
    !asErrors.some(isOpenFailure) ||
    !asResults.some(isOpenFailure) ||
    !failsEveryMixture(guessed, listFailures)
  )
    return rows;
  const failures = listFailures(({ guess }) => guess?.likelyMeaning);
  return rows.map((row) => {
    const failure = failures.find(({ checker }) => checker === row.checker);
    if (failure?.witness === undefined) return row;
    const why = `${failure.witness.why}. If an unfamiliar response means something else, the run fails too`;
    return { ...failure, witness: { ...failure.witness, why } };
  });
}

/** The mildest meaning of a response that cannot be an error is a missing key. */
function readAs({ guess }: Reply, meaning: string | undefined): OperationResult {
  if (meaning === 'ok') return guess?.result ?? UNKNOWN;
  return meaning === 'error' && guess?.meanings.includes('error') ? UNKNOWN : MISSING;
}

function failsEveryMixture(guessed: readonly Reply[], listFailures: CheckWith): boolean {
  let comparisonCount = 0;
  const fails = (meanings: ReadonlyMap<string | undefined, string>): boolean => {
    if (++comparisonCount > MAX_COMPARISONS) return false;
    const find = ({ guess }: Reply): string | undefined => meanings.get(guess?.pattern);
    // The clients do not repeat a write that they take for acknowledged, so it cannot show a lack of progress.
    const isBelieved = ({ response, outcome }: Reply): boolean =>
      response !== undefined && outcome.kind === 'ok';
    const asErrors = listFailures((reply) => find(reply) ?? 'error');
    const asResults = listFailures((reply) => (isBelieved(reply) ? 'ok' : (find(reply) ?? 'ok')));
    if (asErrors.length === 0 || asResults.length === 0) return false;
    if (asErrors.some(({ checker }) => asResults.some((row) => row.checker === checker))) return true;
    const open = guessed.filter((reply) => find(reply) === undefined);
    const proof = asErrors.flatMap(({ witness }) => witness?.events ?? []);
    const { guess } = open.findLast((reply) => proof.includes(reply)) ?? open.at(-1) ?? {};
    return guess?.meanings.every((meaning) => fails(new Map(meanings).set(guess.pattern, meaning))) ?? false;
  };
  return fails(new Map());
}

/** A checker that only reports trouble has no row if it passes. */
function compareRows(
  asErrors: readonly JudgedRow[],
  asResults: readonly JudgedRow[],
  guessed: readonly Reply[],
): readonly JudgedRow[] {
  const rank = ([row]: readonly JudgedRow[]): number =>
    row?.vacuous ? 1 : { holds: 0, undecided: 2, broken: 3 }[row?.verdict ?? 'holds'];
  const worse = rank(asResults) > rank(asErrors) ? asResults : asErrors;
  const [row] = worse;
  if (row === undefined || row.vacuous) return worse;
  const { checker, wanted, witness } = row;
  if (rank(asErrors) === rank(asResults))
    return CHECKERS_OF_PROGRESS.includes(checker) ? asResults : asErrors;
  const { guess } = guessed.find((reply) => witness?.events.includes(reply)) ?? guessed.at(-1) ?? {};
  const mildest = guess?.meanings.includes('error') ? 'an error' : 'a missing key';
  const seen = `${witness ? 'it fails' : row.seen} ${worse === asErrors ? 'if' : 'unless'} an unfamiliar response is ${mildest}: ${guess?.text}`;
  return [{ checker, wanted, verdict: 'undecided', met: false, seen, restsOnGuess: true }];
}
