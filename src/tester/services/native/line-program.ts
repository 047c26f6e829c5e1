import { LineSplitter } from '../../../systems/process/line-splitter.ts';
import type { ProgramStep, SteppedProgram } from '../../maelstrom/stepped-program.ts';
import type { ProgramPlan } from './program-plan.ts';
import { TracedProgram } from './traced-program.ts';

/** The tracer's warnings are about the machine, so a process prints each of them once. */
const printedWarnings = new Set<string>();

function printWarning(text: string): void {
  if (!printedWarnings.has(text)) process.stderr.write(`warning: each node ${text}\n`);
  printedWarnings.add(text);
}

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
    for (const { kind, bytes } of records)
      if (kind === 'warning') printWarning(Buffer.from(bytes).toString());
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
