/**
 * A standby may open its port only when it is promoted. One run cannot tell it from a host that is broken, so `recovery`
 * is undecided. A table can, once some run has seen that host serve. What a former primary has served before it was replaced
 * proves nothing, so some run must have seen a former primary serve again.
 */

import type { Row } from './row.ts';

const EXAMPLE =
  'a host did not respond, and is taken for a standby, since some run has seen such a host take over';

export class Standbys {
  /** An aimed run has no roles, so it is excused if it has the very same reason as another run. */
  readonly #reasons = new Set<string>();

  /** Lets `recovery` pass, with a caveat, in the runs in which only standbys were silent. */
  excuse(rows: readonly Row[]): void {
    const serving = new Set(rows.flatMap(({ runs }) => runs.flatMap(({ hosts }) => hosts?.serving ?? [])));
    for (const { runs } of rows)
      for (const [index, run] of runs.entries()) {
        const {
          reasons: { recovery, ...reasons },
          hosts: { silent = [] } = {},
          passed,
          caveats = [],
        } = run;
        if (recovery === undefined) continue;
        const areStandbys = silent.length > 0 && silent.every((role) => serving.has(role));
        if (!(run.hosts ? areStandbys : this.#reasons.has(recovery))) continue;
        this.#reasons.add(recovery);
        const caveat = { kind: 'warning', subject: 'standby', count: 1, example: EXAMPLE } as const;
        runs[index] = { ...run, reasons, passed: [...passed, 'recovery'], caveats: [...caveats, caveat] };
      }
  }
}
