import { maskVaryingWords } from '../../base/lib/varying-words.ts';
import { type Caveat, mergeCaveats } from '../../base/model/caveat.ts';
import type { EventOf } from '../../check/trace/trace-index.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { CommonNote } from '../../sim/trace/kinds.ts';
import { listShellRemarks } from '../plan/shell-syntax.ts';

export type Warning = Extract<CommonNote, { readonly kind: 'warned' | 'not-simulated' }>;

/**
 * Lists what the verdicts of a run leave open.
 * @param crashes undefined if no checker has looked at the ends of processes
 */
export function listCaveats(
  { hosts, baseline, acts }: Scenario,
  warnings: readonly Warning[],
  guessed: readonly EventOf<'replied'>[],
  crashes: readonly Caveat[] | undefined,
): readonly Caveat[] {
  const notes = warnings.flatMap((note): readonly Caveat[] => {
    if (note.kind === 'warned' && note.cause === 'restart' && crashes !== undefined) return [];
    // An aimed fault cuts a client off on purpose. The search's run without faults has the other causes.
    if (note.kind === 'warned' && note.cause === 'no-peer' && acts.some(({ kind }) => kind === 'aim'))
      return [];
    const kind = note.kind === 'warned' && note.cause !== 'fallback' ? 'warning' : 'unsimulated';
    return [{ kind, subject: maskVaryingWords(note.text), count: 1, example: note.text }];
  });
  const commands = listShellRemarks(hosts).map(
    (text): Caveat => ({ kind: 'warning', subject: text, count: 1, example: text }),
  );
  return mergeCaveats(guessed.flatMap(describeGuess), baseline?.guesses, crashes, notes, commands);
}

function describeGuess({ guess, outcome }: EventOf<'replied'>): readonly Caveat[] {
  if (guess === undefined) return [];
  const { widePattern: pattern = guess.pattern, meanings, likelyMeaning, text, result } = guess;
  const taken = { ok: 'a success', failed: 'a missing key', unknown: 'an error' }[outcome.kind];
  const example = result === undefined ? `${text}, which is taken for ${taken}` : text;
  const toItem = (meaning: string): string => `{ ${pattern}, means: ${meaning} }`;
  const question = { choices: meanings.map(toItem), ...(result && { likelyChoice: toItem(likelyMeaning) }) };
  return [{ kind: 'guessed', subject: pattern, count: 1, example, ...question }];
}
