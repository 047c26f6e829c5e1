import { sanitize } from '../../../sim/trace/format/name.ts';
import { formatFacts, formatFactWarnings, formatLostKeys } from '../../run/format-facts.ts';
import type { ScenarioResult } from '../../run/result.ts';
import type { RunFacts } from '../../run/simulate.ts';
import type { Paint } from './paint.ts';

/** As in the footer, whose longest label is `reproduce`. */
const LABEL_WIDTH = 9;

export function formatViolations(facts: RunFacts | undefined, paint: Paint): readonly string[] {
  return (facts?.violations ?? []).flatMap(({ kind, why }) => [
    `  ${paint.bad('✗')}  ${kind}`,
    `     ${sanitize(why)}`,
  ]);
}

/** Formats the end of a run: its impossible states, its facts, the line of its verdict, and what qualifies that. */
export function formatVerdictWithFacts(
  verdictLine: string,
  {
    verdict,
    facts,
    rows = [],
  }: Pick<ScenarioResult, 'verdict' | 'facts'> & Partial<Pick<ScenarioResult, 'rows'>>,
  paint: Paint,
): readonly string[] {
  if (facts === undefined) return [verdictLine];
  const [violation] = facts.violations;
  const loss = formatLostKeys(facts);
  const isLossAllowed =
    verdict === 'holds' && !rows.some(({ checker, witness }) => witness || checker === 'acknowledged-writes');
  const qualifiers = [
    violation && `impossible state: ${violation.kind}`,
    loss && `${paint.bad(loss)}${isLossAllowed ? ', which this testcase allows' : ''}`,
  ];
  return [
    ...(violation === undefined ? [] : [...formatViolations(facts, paint), '']),
    ...formatFacts(facts).map(([label, text]) => `  ${paint.faint(label.padEnd(LABEL_WIDTH))}  ${text}`),
    '',
    [verdictLine, ...qualifiers].filter(Boolean).join('; '),
    ...formatFactWarnings(facts)
      .filter((text) => text !== loss)
      .map((text) => `  ${paint.bad('warning'.padEnd(LABEL_WIDTH))}  ${sanitize(text)}`),
  ];
}
