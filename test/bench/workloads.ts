import { CORRECT_NODES, playWorkload } from '../tester/services/native/correct-nodes.ts';
import type { Figure } from './measure.ts';

const SEEDS = 200;

/** Correct nodes of two languages under all workloads, each seed twice: what fails, what differs, and how long a run takes. */
export function benchWorkloads(): readonly Figure[] {
  return Object.entries(CORRECT_NODES).flatMap(([language, command]) => {
    if (command === undefined) return [];
    let failed = 0;
    let different = 0;
    const before = performance.now();
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const first = playWorkload(command, seed);
      if (first.wrong.length > 0) failed += 1;
      if (playWorkload(command, seed).digest !== first.digest) different += 1;
    }
    const seconds = (performance.now() - before) / 1000;
    const what = `two correct nodes in ${language}, ${SEEDS} seeds twice`;
    return [
      { what: `${what}: seeds that fail`, value: failed, unit: '', bar: 0 },
      { what: `${what}: seeds that differ`, value: different, unit: '', bar: 0 },
      { what: `${what}: runs a second`, value: (2 * SEEDS) / seconds, unit: 'seeds/s' },
    ];
  });
}
