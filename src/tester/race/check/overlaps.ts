/** Compares the data and the responses of two actors with those of their serial orders. */
import { matchData, matchRuns } from './compare.ts';
import { compareWithLogs, listLogsInTurn, listLogsOfLoser } from './logs.ts';
import { listLostValues } from './lost-values.ts';
import { ignoring } from './normalize.ts';
import { getToleranceMs, listEffects, type Observation, reportsError } from './observation.ts';
import { type Deviation, listSerial, listWhole, type RaceCase } from './question.ts';
import {
  findForeignWord,
  isRefusedInTurn,
  isSameResponse,
  isServerError,
  mayBeRefused,
} from './responses.ts';
import { findSharedValue } from './successes.ts';

export function* compareOverlap(given: RaceCase): Iterable<Deviation> {
  const whole = listWhole(given).map(({ observe }) => observe);
  if (!whole.some((observe) => endsLike(given, observe()))) yield* compareOutcome(given);
  const { run, rules, question } = given;
  for (const lost of listLostValues(run, whole, rules)) yield { kind: 'lost-value', ...lost };
  if (
    question.kind === 'overlap' &&
    !run.responses.some(reportsError) &&
    whole.every((observe) => observe().logLineCount < run.logLineCount)
  )
    yield { kind: 'log-lines' };
}

export function endsLike({ run, rules }: RaceCase, other: Observation): boolean {
  return (
    run.responses.every(
      (_, actor) => other.responses[actor] === null || isSameResponse(run, other, actor, rules),
    ) && matchRuns(run, [other], rules) === 'equal'
  );
}

function* compareOutcome(given: RaceCase): Iterable<Deviation> {
  const { run, rules, readTables } = given;
  const [whole, serial] = [listWhole(given), listSerial(given)];
  const hasSerialData = matchRuns(run, serial, rules) === 'equal';
  // An error that a request also gets as the first is its usual result, and may have an effect, as a failed login does.
  const isUsual = (actor: number): boolean =>
    whole.some(
      ({ order, observe }) =>
        order[0] === actor &&
        reportsError(observe().responses[actor]) &&
        observe().responses[actor]?.status === run.responses[actor]?.status,
    );
  const losers = [...run.responses.keys()].filter((actor) =>
    reportsError(run.responses[actor])
      ? !isUsual(actor)
      : !hasSerialData && mayBeRefused(run, actor, serial, rules, readTables),
  );
  if (!hasSerialData)
    yield* losers.length > 0
      ? compareWithout(losers, given)
      : compareWithLogs(
          { logs: rules.logs, hasRefusal: false },
          (logs) => matchRuns(run, serial, ignoring(rules, ...logs)),
          given.requestLogs,
        );
  if (whole.every(({ order }) => order.length === run.responses.length))
    yield* compareResponses(losers, given);
}

/** A request that is refused may leave nothing, so the references without it count too. */
function compareWithout(losers: readonly number[], given: RaceCase): Iterable<Deviation> {
  const { run, references, rules, readTables } = given;
  const serial = listSerial(given);
  const usable = references.filter(({ omits }) => omits.every((actor) => losers.includes(actor)));
  const logs = usable
    .flatMap(({ omits: [actor, ...others], observe }) =>
      actor === undefined || others.length > 0
        ? []
        : [
            ...listLogsOfLoser(run, actor, observe(), serial, rules),
            ...listWhole(given).flatMap((whole) =>
              whole.order.at(-1) === actor ? listLogsInTurn(whole.observe(), actor, observe()) : [],
            ),
          ],
    )
    .filter((name) => !readTables.includes(name))
    .concat(rules.logs);
  // An unusual success is only a refusal if some of its effect is missing.
  const hasRefusal =
    losers.some((actor) => reportsError(run.responses[actor])) ||
    matchRuns(run, serial, ignoring(rules, ...rules.logs)) !== 'equal';
  return compareWithLogs({ logs: [...new Set(logs)], hasRefusal }, (tables) =>
    matchData(
      listEffects(run),
      usable.map(({ observe }) => listEffects(observe())),
      ignoring(rules, ...tables),
      // It may have renewed a time, or have been counted in a key that expires.
      run.startMs + getToleranceMs(run, ...serial),
      serial.map(({ changes }) => changes.filter(({ lifetime }) => lifetime !== 'maybe-cached')),
    ),
  );
}

function compareResponses(losers: readonly number[], given: RaceCase): readonly Deviation[] {
  const found: Deviation[] = [];
  const { run, rules } = given;
  const { responses } = run;
  const actors = [...responses.keys()];
  const serial = listSerial(given);
  const isNew = (actor: number, test: typeof reportsError): boolean =>
    test(responses[actor]) && !serial.some((other) => test(other.responses[actor]));
  const failed = actors.filter((actor) => isNew(actor, isServerError));
  if (failed.length > 0)
    found.push({ kind: 'server-error', actors: failed, hasWinner: losers.length < actors.length });
  // In turn a request may also say that it had nothing to do, and then that is no success.
  const isAsIfFirst = (actor: number): boolean =>
    listWhole(given).every(
      ({ order, observe }) => order[0] === actor || !isSameResponse(run, observe(), actor, rules),
    );
  if (losers.length === 0 && actors.every(isAsIfFirst) && admitsOnlyOne(given, run))
    found.push({ kind: 'double-success' });
  const value = given.question.kind === 'overlap' && losers.length === 0 ? findSharedValue(given) : undefined;
  if (value !== undefined) found.push({ kind: 'shared-value', value });
  for (const actor of actors) {
    const word = findForeignWord(run, actor, serial, rules);
    if (word !== undefined) found.push({ kind: 'foreign-data', actor, word });
  }
  for (const actor of losers.filter((one) => !failed.includes(one))) {
    const isSilent = !reportsError(responses[actor]);
    if (isSilent || isNew(actor, reportsError)) found.push({ kind: 'refusal', actor, isSilent });
  }
  const hasUsualStatuses = serial.some((other) =>
    actors.every((actor) => other.responses[actor]?.status === responses[actor]?.status),
  );
  return found.length > 0 ? found : [{ kind: hasUsualStatuses ? 'body' : 'status' }];
}

/**
 * Whether every serial order refuses its last request, which succeeds when it is the first.
 * @param run if given, no request of it may be refused in that way
 */
export function admitsOnlyOne({ references, rules }: RaceCase, run?: Observation): boolean {
  const whole = references.filter(({ omits }) => omits.length === 0);
  return whole.every(({ order, observe }) => {
    const last = order.at(-1) ?? 0;
    const success = whole.find((other) => other.order[0] === last)?.observe();
    const without = references.find(({ omits }) => omits.length === 1 && omits[0] === last);
    if (success === undefined || without === undefined || reportsError(success.responses[last])) return false;
    const isRefusedIn = (other: Observation): boolean =>
      isRefusedInTurn(other, last, success, without.observe, rules);
    return isRefusedIn(observe()) && !(run !== undefined && isRefusedIn(run));
  });
}
