import { findTracer } from '../../src/tester/services/native/find-tracer.ts';
import { startTraced } from '../tester/services/native/tracer/record-program.ts';
import { type Figure, median, millisOf, spread } from './measure.ts';

const ROUNDS = 7;
const STEPS = 500;
const MS = 1e6;

/** Each answers every line with the same line. */
const PROGRAMS: Readonly<Record<string, readonly string[]>> = {
  cat: ['cat'],
  Python: ['python3', '-c', 'import sys\nfor line in sys.stdin: print(line, end="", flush=True)'],
  'Node.js': ['node', '-e', 'process.stdin.on("data", (data) => process.stdout.write(data))'],
};

/** Programs in virtual time: how long one takes to wait for its first line, and a step in which it answers one. */
export function benchPace(): readonly Figure[] {
  if (findTracer() === undefined) return [];
  return Object.entries(PROGRAMS).flatMap(([name, command]) => {
    const rounds = Array.from({ length: ROUNDS }, () => measure(command));
    const starts = rounds.map(({ start }) => start);
    const steps = rounds.map(({ step }) => step);
    return [
      { what: `${name} in virtual time: start`, value: median(starts), unit: 'ms', spread: spread(starts) },
      {
        what: `${name} in virtual time: a line answered`,
        value: median(steps),
        unit: 'ms',
        spread: spread(steps),
      },
    ];
  });
}

function measure(command: readonly string[]): { readonly start: number; readonly step: number } {
  let program = startTraced(command);
  program.kill();
  const start = millisOf(() => {
    program = startTraced(command);
    for (let now = 0; now < 10 * MS; now += MS) program.run(now);
  });
  const steps = millisOf(() => {
    for (let nth = 1; nth <= STEPS; nth += 1) {
      program.write(`line ${nth}`);
      const { lines } = program.run((100 + nth) * MS);
      if (lines[0] !== `line ${nth}`) throw new Error(`answered ${lines}`);
    }
  });
  program.kill();
  return { start, step: steps / STEPS };
}
