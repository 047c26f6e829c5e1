import { formatCount } from '../../../base/lib/words.ts';
import { formatFactWarnings } from '../../run/format-facts.ts';
import type { RunFacts } from '../../run/simulate.ts';
import type { RunOutcome } from '../recording/playback.ts';
import { type JudgedOutcome, labelVerdict, type VerdictLabel } from './verdict-label.ts';

/** Names lost keys and a split group for the badge. They need not fail a run, so its verdict can hide them. */
function listDamage(facts: RunFacts | undefined): readonly string[] {
  if (facts === undefined) return [];
  const { lostKeys, groups } = facts.figures;
  return [
    ...(lostKeys > 0 ? [`${formatCount(lostKeys, 'key')} lost`] : []),
    ...(facts.isSplit ? [`split into ${groups} groups`] : []),
  ];
}

/** Puts that damage before the verdict. A pass with damage has a style of its own, which is not green. */
export function createBadge(
  outcome: JudgedOutcome & { readonly facts?: RunFacts | undefined },
  originalRun?: RunOutcome,
): { readonly style: VerdictLabel['style'] | 'damaged'; readonly text: string } {
  const { style, text } = labelVerdict(outcome, originalRun);
  const damage = listDamage(outcome.facts);
  return {
    style: style === 'holds' && damage.length > 0 ? 'damaged' : style,
    text: [...damage, text].join(' · '),
  };
}

/** Formats the sentences that open the headline: that damage, and a state that no correct node reaches. */
export function formatDamage(facts: RunFacts | undefined): string {
  if (facts === undefined) return '';
  // The warnings begin with lost keys and a split group.
  const warnings = formatFactWarnings(facts).slice(0, listDamage(facts).length);
  // A violation can begin with a key, which must keep its case.
  return [...warnings, ...facts.violations.slice(0, 1).map(({ why }) => why)]
    .map(
      (text) => `${text.replace(/^(the|a|node) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}. `,
    )
    .join('');
}
