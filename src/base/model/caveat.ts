import { compareText } from '../lib/order.ts';

const CAVEAT_KINDS = ['guessed', 'excused', 'unsimulated', 'warning'] as const;

/** Something that a verdict leaves open: a guessed response, an excused crash, a gap of the simulation, or a warning. */
export interface Caveat {
  readonly kind: (typeof CAVEAT_KINDS)[number];
  /** The same for caveats that are alike, so it has no host, time or value. */
  readonly subject: string;
  readonly count: number;
  /** One occurrence, as a sentence for people. */
  readonly example: string;
  /** For a guessed response: the items of `responses` in the scenario, of which one settles it. */
  readonly choices?: readonly string[];
  /** The likeliest of them. Absent if one meaning was assumed, so that nothing is open. */
  readonly likelyChoice?: string;
}

/** Lists each subject once. The result does not depend on the order, in which workers may differ. */
export function mergeCaveats(...lists: readonly (readonly Caveat[] | undefined)[]): readonly Caveat[] {
  const merged = new Map<string, Caveat>();
  for (const caveat of lists.flatMap((list) => list ?? [])) {
    const key = `${caveat.kind} ${caveat.subject}`;
    const known = merged.get(key);
    const shown = known && known.example <= caveat.example ? known : caveat;
    merged.set(key, { ...shown, count: caveat.count + (known?.count ?? 0) });
  }
  return [...merged.values()].sort(
    (a, b) =>
      CAVEAT_KINDS.indexOf(a.kind) - CAVEAT_KINDS.indexOf(b.kind) ||
      b.count - a.count ||
      compareText(a.subject, b.subject),
  );
}
