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

function describeCaveat({ kind, count, example }: Caveat): string {
  return `${LABELS[kind]}, ${count === 1 ? 'once' : `${count} times`}: ${example}`;
}

function chooseShown(caveats: readonly Caveat[]): {
  readonly shown: readonly Caveat[];
  readonly notes: readonly string[];
} {
  const shown = caveats.filter(({ kind }, index) => caveats[index - MAX_SHOWN_PER_KIND]?.kind !== kind);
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
export function formatCaveats(caveats: readonly Caveat[] = []): readonly string[] {
  const { shown, notes } = chooseShown(caveats);
  const wrap = (text: string): readonly string[] => wrapText(sanitize(text), '    ', '      ');
  const format = (caveat: Caveat): readonly string[] => [
    ...wrap(describeCaveat(caveat)),
    ...(caveat.choices ?? []).map((choice) => `      - ${sanitize(choice)}`),
  ];
  return shown.length === 0 ? [] : ['', '  caveats', ...shown.flatMap(format), ...notes.flatMap(wrap)];
}
