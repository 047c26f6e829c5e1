/** Kills a process between the writes of a request, which must then have happened wholly or not at all. */
import type { Statement } from '../../../check/races/observation.ts';
import { inTurn, withSteps } from '../../../sim/scenario/race-schedule.ts';
import { isAcceptedChange } from '../../traffic/effects.ts';
import { isPassedOn, isPolling, mayHaveWritten } from './hold-points.ts';
import { type Strategy, waitLong } from './strategy.ts';

export const CUTS: Strategy = {
  name: 'cut',
  kind: 'crash',
  plan: (requests) =>
    requests
      .filter(({ isWriter }) => isWriter)
      .map(({ index: request }) => ({ rank: 0, from: { before: request }, actors: [{ request }] })),
  *search(cast, { observe, survey }) {
    const { statements } = observe(inTurn(cast, 0));
    const commits = listCommitPoints(statements);
    // A response promises what it has waited for, and the work that it has queued. The rest may be lost by design.
    const hasWorker = survey.hasPollers || statements.some(({ expects }) => expects === 'event');
    const promised = commits.filter(({ isAwaited }) => hasWorker || isAwaited);
    // Between the writes of a worker, the repair is up to its queue, which may take minutes.
    const cuts = promised.slice(0, -1).filter(({ isAwaited }) => isAwaited);
    for (const cut of cuts)
      yield {
        ...cast,
        steps: [{ start: 0 }, { kill: 0, statement: statements.indexOf(cut) }, { settle: 'short' }],
      };
    const route = survey.requests[cast.from.before]?.route;
    return {
      // A request with one commit is known to be atomic.
      isTried: commits.length > 0,
      notes: [
        ...(cuts.length < commits.length - 1
          ? [`cutting off the writes of ${route} that its response does not wait for`]
          : []),
        ...(survey.stores.some(({ kind }) => kind === 'sqlite')
          ? ['holding or cutting off a request between its statements to SQLite']
          : []),
      ],
    };
  },
  expect: (schedule) => ({
    label: 'cut off',
    references: [
      { label: 'not at all', schedule: inTurn(schedule), omits: [0] },
      { label: 'wholly', schedule: inTurn(schedule, 0) },
      // A start may write too, as when a worker registers.
      ...schedule.steps.flatMap((step) =>
        'restart' in step ? [{ schedule: waitLong(withSteps(inTurn(schedule, 0), step)) }] : [],
      ),
    ],
  }),
  // A start costs much, so the process stays down unless the data is half written.
  confirm(schedule, { statements }) {
    const restart = statements[schedule.steps.find((step) => 'kill' in step)?.statement ?? 0]?.host ?? 0;
    return withSteps(schedule, { restart }, { settle: 'long' }, { retry: 0 }, { settle: 'long' });
  },
  formatTitle: (_, [name], run) =>
    `${name}, ${run?.killed ? `with ${run.killed.host} killed between its writes` : 'cut off'}`,
};

/** Returns the statements that may make a change visible: writes outside of a transaction, commits, and calls. */
function listCommitPoints(statements: readonly Statement[]): readonly Statement[] {
  const writes = statements.filter(
    (write) => write.isCommitted && mayHaveWritten(write) && !isPolling(write),
  );
  const transactions = new Set(writes.map(({ transaction }) => transaction));
  return statements.filter((statement) =>
    statement.transaction === undefined
      ? writes.includes(statement) ||
        (isAcceptedChange(statement) && !isPolling(statement) && !isPassedOn(statement, statements))
      : statement.transactionEnd === 'committed' && transactions.has(statement.transaction),
  );
}
