/** Compares a run with its references, in the way that its question calls for. */
import { unreachable } from '../../../base/lib/assert.ts';
import { matchRuns } from './compare.ts';
import { compareEdits } from './edits.ts';
import { compareKilled, compareKilledJob } from './kills.ts';
import { compareWithLogs } from './logs.ts';
import { ignoring } from './normalize.ts';
import { countSuccesses, type Damage, MIN_STALL_MS, measureStall, type Observation } from './observation.ts';
import { compareOverlap } from './overlaps.ts';
import { type Deviation, listSerial, type RaceCase, type Reference } from './question.ts';
import { isSameResponse, isServerError } from './responses.ts';

/** Yields all deviations. A reference is only played once the next deviation depends on it. */
export function* findDeviations(given: RaceCase): Iterable<Deviation> {
  const { run, question, references, rules } = given;
  switch (question.kind) {
    case 'overlap':
    case 'job-overlap':
    case 'retry':
      yield* compareDamage(given);
      return yield* compareOverlap(given);
    case 'order':
    case 'job-hosts':
      yield* compareDamage(given);
      return yield* compareWithLogs({ logs: rules.logs, hasRefusal: false }, (logs) =>
        matchRuns(run, listSerial(given), ignoring(rules, ...logs)),
      );
    case 'edit':
      return yield* compareEdits(given, question);
    case 'kill':
      return yield* compareKilled(given);
    case 'job-kill':
      return yield* compareKilledJob(given);
    case 'witness':
      if (!references.some(({ observe }) => isSameResponse(run, observe(), question.actor, rules)))
        yield { kind: 'stale-response' };
      return;
    case 'burst':
      return yield* compareBurst(given, question.hasLimit);
    case 'leak':
      return yield* compareDamage(given, question.maxOpenTransactions);
    default:
      return unreachable(question);
  }
}

function compareBurst({ run, references: [inTurn] }: RaceCase, hasLimit: boolean): readonly Deviation[] {
  const listFatal = ({ damage }: Observation): readonly Damage[] =>
    damage.filter(({ kind }) => kind !== 'open-transaction');
  const damage = listFatal(run);
  const stallMs = measureStall(run);
  if (
    inTurn === undefined ||
    (damage.length === 0 && !hasLimit && !run.responses.some(isServerError) && stallMs < MIN_STALL_MS)
  )
    return [];
  // What goes wrong in turn too, such as a leak of connections, is no race.
  if (listFatal(inTurn.observe()).length > 0) return [];
  if (damage.length > 0) return [{ kind: 'damage', damage }];
  const [count, rightCount] = [countSuccesses(run), countSuccesses(inTurn.observe())];
  // A queue explains a wait that is no longer than all requests take in turn.
  const inTurnMs = inTurn.observe().responses.reduce((sum, response) => sum + (response?.durationMs ?? 0), 0);
  if (count < rightCount && stallMs >= inTurnMs + MIN_STALL_MS)
    return [{ kind: 'successes', count, rightCount, stallMs }];
  return count < rightCount || (count > rightCount && hasLimit)
    ? [{ kind: 'successes', count, rightCount }]
    : [];
}

function compareDamage({ run, references }: RaceCase, maxOpenTransactions = Infinity): readonly Deviation[] {
  const deaths = run.damage.filter(({ kind }) => kind === 'death');
  if (deaths.length > 0) return [{ kind: 'damage', damage: deaths }];
  const isLeaking = run.damage.filter(({ kind }) => kind === 'open-transaction').length > maxOpenTransactions;
  const damage = run.damage.filter((one) => one.kind !== 'open-transaction' || one.hasLocks || isLeaking);
  // A request that leaves its locks behind all by itself has a finding of its own.
  const leaksAlone = ({ order, observe }: Reference): boolean =>
    order[0] === 0 &&
    order.length === 1 &&
    observe().damage.some((one) => one.kind === 'open-transaction' && one.hasLocks);
  return damage.length === 0 || references.some(leaksAlone) ? [] : [{ kind: 'damage', damage }];
}
