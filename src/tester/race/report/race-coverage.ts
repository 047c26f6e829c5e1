/** The lines with which every search of `orrery race` says what it has covered. */
import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import type { RaceResult } from '../find-races.ts';
import type { RaceDropReason } from '../strategies/strategy.ts';

const MAX_NAMES = 8;
const DROPPED: Readonly<Record<RaceDropReason, string>> = {
  quick: 'less likely to fail',
  unrelated: 'of requests that share no data',
  alike: 'like others',
  fields: 'with further fields changed',
  secret: "in which a request needs a secret from the other's response",
  invalid: 'whose second request cannot succeed',
  repeats: 'of running out, since six requests in a row succeed',
};
/** A deeper search makes these trials. */
const DEEPER: readonly RaceDropReason[] = ['quick', 'unrelated', 'alike', 'fields'];
const IGNORED = { restless: 'changes by itself', log: 'a log', accepted: 'accepted' };

function formatNames(names: readonly string[]): string {
  const restCount = names.length - MAX_NAMES;
  return `${names.slice(0, MAX_NAMES).join(', ')}${restCount > 0 ? `, and ${restCount} more (see --json)` : ''}`;
}

export function listCoverageRows({
  coverage,
  stores,
}: RaceResult): readonly (readonly [label: string, text: string])[] {
  if (coverage === undefined || coverage.trials.planned === 0) return [];
  const { depth, repeatedCount, operations, trials, schedules, dropped, compared, masked, ignored } =
    coverage;
  const writerCount = operations.filter(({ isWriter }) => isWriter).length;
  const covered = [
    `${formatCount(operations.length, 'operation')}, ${writerCount} with writes`,
    `${trials.done} of ${formatCount(trials.planned, 'trial')}`,
    `${schedules.run} of ${formatCount(schedules.planned, 'schedule')}${schedules.run < schedules.planned ? ' (the rest wait for the same lock)' : ''}`,
  ];
  const listDropped = (isDeeper: boolean): readonly string[] =>
    (Object.keys(DROPPED) as RaceDropReason[]).flatMap((reason) =>
      dropped[reason] && DEEPER.includes(reason) === isDeeper
        ? [`${formatCount(dropped[reason], 'trial')} ${DROPPED[reason]}`]
        : [],
    );
  const leftOut = [
    ...(schedules.omitted > 0
      ? [`${formatCount(schedules.omitted, 'further schedule')} of these trials`]
      : []),
    ...listDropped(true),
    ...(repeatedCount > 0 ? [`${formatCount(repeatedCount, 'request')} like earlier ones`] : []),
  ];
  const remedy = depth === 'quick' ? 'for more, search without --quick' : '--thorough tries them';
  const rows: readonly (readonly [string, string])[] = [
    ['covered', covered.join('; ')],
    ['flow lacks', formatNames(coverage.lacking ?? [])],
    ['left out', leftOut.length > 0 ? `${leftOut.join('; ')} (${remedy})` : ''],
    ['dropped', listDropped(false).join('; ')],
    [
      'compared',
      `${joinWithAnd(['responses', 'outgoing calls', ...stores])}${compared.length > 0 ? `; written: ${formatNames(compared)}` : ''}`,
    ],
    ['masked', formatNames(masked)],
    ['ignored', formatNames(ignored.map(({ name, reason }) => `${name} (${IGNORED[reason]})`))],
    ['excused by', coverage.rules?.join(', ') ?? ''],
  ];
  return rows.filter(([, text]) => text !== '');
}
