/** The list with which `run`, `sweep`, `explore` and `grade` end, for the terminal and for pages. */

import { formatCount } from '../../base/lib/words.ts';
import type { Caveat } from '../../base/model/caveat.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import { wrapText } from './terminal/story.ts';

const LABELS: Readonly<Record<Caveat['kind'], string>> = {
  guessed: 'guessed response',
  excused: 'excused crash',
  unsimulated: 'not simulated',
  warning: 'warning',
};
const MAX_SHOWN_PER_KIND = 6;
const SETTLING =
  'To settle a response, copy the line with its meaning into the list `responses:` at the top level of the scenario.';
const QUESTION = 'Check these guessed meanings (ok, missing or error), and copy them into the scenario:';

function describeCaveat({ kind, count, example }: Caveat): string {
  return `${LABELS[kind]}, ${count === 1 ? 'once' : `${count} times`}: ${example}`;
}

function chooseShown(
  caveats: readonly Caveat[],
  maxPerKind = MAX_SHOWN_PER_KIND,
): {
  readonly shown: readonly Caveat[];
  readonly notes: readonly string[];
} {
  const shown = caveats.filter(({ kind }, index) => caveats[index - maxPerKind]?.kind !== kind);
  const restCount = caveats.length - shown.length;
  const notes = [
    ...(restCount > 0 ? [`The JSON has ${formatCount(restCount, 'more caveat')}.`] : []),
    ...(shown.some(({ choices }) => choices) ? [SETTLING] : []),
  ];
  return { shown, notes };
}

/** Returns one paragraph for each caveat. */
export function describeCaveats(caveats: readonly Caveat[] = []): readonly string[] {
  const { shown, notes } = chooseShown(caveats);
  const describe = (caveat: Caveat): string =>
    describeCaveat(caveat) + (caveat.choices ? `. It is ${caveat.choices.join(' or ')}` : '');
  return [...shown.map(describe), ...notes];
}

/** Returns lines for the terminal, which begin with an empty one. The lines of YAML are not wrapped. */
export function formatCaveats(caveats: readonly Caveat[] = [], maxPerKind?: number): readonly string[] {
  const { shown, notes } = chooseShown(
    caveats.filter(({ kind }) => kind !== 'guessed'),
    maxPerKind,
  );
  const [assumed, ...alike] = caveats.filter(({ kind, likelyChoice }) => kind === 'guessed' && !likelyChoice);
  const more = alike.length > 0 ? `; the JSON has ${formatCount(alike.length, 'more assumption')}` : '';
  const items = caveats.flatMap(({ likelyChoice }) =>
    likelyChoice ? `      - ${sanitize(likelyChoice)}` : [],
  );
  const rest = items.splice(MAX_SHOWN_PER_KIND);
  const texts = [
    ...(assumed ? [`${describeCaveat(assumed)} unless \`responses\` says otherwise${more}`] : []),
    ...shown.map(describeCaveat),
    ...notes,
    ...(items.length > 0 ? [QUESTION, 'responses:'] : []),
  ];
  if (rest.length > 0) items.push(`      # The JSON has ${rest.length} more.`);
  const lines = texts.flatMap((text) => wrapText(sanitize(text), '    ', '      '));
  return caveats.length === 0 ? [] : ['', '  caveats', ...lines, ...items];
}
