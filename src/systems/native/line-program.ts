import type { ProgramStep, SteppedProgram } from '../../sim/scenario/stepped-program.ts';
import { LineSplitter } from './line-splitter.ts';
import type { ProgramPlan } from './program-plan.ts';
import { TracedProgram } from './traced-program.ts';

/** A traced program that communicates in lines, over standard input and output. */
export class LineProgram implements SteppedProgram {
  readonly #program: TracedProgram;
  readonly #stdout = new LineSplitter();
  #input = '';

  /** @param tracerPath from `findTracer` */
  constructor(tracerPath: string, plan: ProgramPlan) {
    this.#program = new TracedProgram(tracerPath, plan);
  }

  write(line: string): void {
    this.#input += `${line}\n`;
  }

  startStep(now: number): void {
    if (this.#program.isInStep) return;
    const bytes = Buffer.from(this.#input);
    this.#input = '';
    this.#program.startStep(
      now,
      bytes.length === 0 ? [] : [{ kind: 'input', connection: 0, number: 0, bytes }],
    );
  }

  run(now: number): ProgramStep {
    this.startStep(now);
    const { records, wakeAt, ended } = this.#program.finishStep();
    const lines = records.flatMap(({ kind, bytes }) => (kind === 'output' ? this.#stdout.write(bytes) : []));
    if (ended !== undefined) return { lines, wakeAt, ended: ended.text };
    if (this.#input === '') return { lines, wakeAt };
    // Input was queued after `startStep`, so run another step to deliver it.
    const next = this.run(now);
    return { ...next, lines: [...lines, ...next.lines] };
  }

  kill(): void {
    this.#program.kill();
  }
}
