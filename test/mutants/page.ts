import { formatCount } from '../../src/base/lib/words.ts';
import { getEscapeReason, listCheckers, type MutantResult, type MutantsReport } from './table.ts';

/** Formats `reported.md`: which checker reports each mutant. */
export function formatMutantsPage({ fates, sound }: MutantsReport): readonly string[] {
  const caught = fates.filter(({ catches }) => catches.length > 0);
  const escaped = fates.filter(({ catches }) => catches.length === 0);
  return [
    '# Who reports what',
    '',
    'The command `mutants --markdown` writes this page. For each mutant the hunts of its subject ran under one seed after the other,',
    'from 1 on, until a checker reported it.',
    '',
    '| mutant | reported by | hunt | seed |',
    '| --- | --- | --- | --- |',
    ...caught.map(formatRow),
    '',
    `${caught.length} of ${fates.length}. Of the core as it is ${formatBaseline(sound)}, in all hunts under ${formatCount(sound.seeds, 'seed')}.`,
    ...(escaped.length === 0 ? [] : ['', '| not reported | seeds | why |', '| --- | --- | --- |']),
    ...escaped.map((fate) => `| \`${fate.mutant.name}\` | ${fate.seeds} | ${getEscapeReason(fate.mutant)} |`),
  ];
}

function formatRow({ mutant, seeds, catches }: MutantResult): string {
  return `| \`${mutant.name}\` | ${listCheckers(catches).join(', ')} | ${catches[0]?.hunt ?? ''} | ${seeds} |`;
}

function formatBaseline({ catches }: MutantsReport['sound']): string {
  if (catches.length === 0) return 'nothing is reported';
  return formatCount(catches.length, 'false alarm is reported', 'false alarms are reported');
}
