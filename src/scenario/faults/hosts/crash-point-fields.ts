import type { FieldKit } from '../../fields/field-kit.ts';

/** The last tick that a file can name. */
export const NO_END = 100_000_000;
export const DEFAULTS = { until: NO_END, wait: 1000, for: 100 };

export function defineCrashPointFields({ choice, durationOrZero, listOf, matching, optional }: FieldKit) {
  const one = matching(/^[\w ./*?-]+$/, 'a crash point, such as truncate snapshot after write log');
  const several = listOf(one, 'a list of crash points', 1);
  return {
    point: optional(
      choice('a crash point, or a list of them', [one, several], (input) =>
        Array.isArray(input) ? several : one,
      ),
      'for services: the fault waits from `at` to `until` for a host to reach this crash point',
    ),
    wait: optional(
      durationOrZero,
      `with \`point\`: longest wait for the other hosts to reach it; ${DEFAULTS.wait} by default`,
    ),
    for: optional(durationOrZero, `with \`point\`: time until the hosts restart; ${DEFAULTS.for} by default`),
    lag: optional(
      durationOrZero,
      'with `point`: extra time until the hosts that did not reach it restart; 0 by default',
    ),
  };
}
