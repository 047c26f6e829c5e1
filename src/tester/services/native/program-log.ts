import { getSystemErrorName } from 'node:util';
import {
  endsInPanic,
  findBothCauses,
  type OutputLine,
  SEARCHED_LINES,
  selectLastWords,
} from '../../../base/lib/error-cause.ts';
import { toPlainText } from '../../../base/lib/terminal-codes.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import type { RefusedCall } from '../../../sim/trace/refused-call.ts';
import { LineSplitter } from '../../../systems/process/line-splitter.ts';
import type { ErrorFacts } from '../../../systems/sandbox/custom-protocol-error.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { AssertionLines } from './assertion-lines.ts';
import { OriginReports } from './origins/origin-reports.ts';
import type { ProgramEnd } from './program-end.ts';
import { isFatalSignal, isOutOfTime } from './program-end.ts';
import type { ProgramOutput } from './server-program.ts';

const KEPT_LINES = 12;
const MAX_QUOTED_LENGTH = 2000;

/** Puts into the trace what an external program prints, and what its tracer reports about it. */
export class ProgramLog {
  readonly assertions: AssertionLines;
  /** Set if the program is to report origins. */
  readonly origins: OriginReports | undefined;
  #lastLine = '';
  /** The system calls that it has been refused, each as `chroot (EPERM)`. */
  readonly #refusedCalls = new Set<string>();
  /** The last lines that the program itself has printed. */
  readonly #output: OutputLine[] = [];
  readonly #kernel: Kernel;
  readonly #isQuiet: boolean;
  readonly #assertionLines = new LineSplitter();
  readonly #stdout = new LineSplitter();
  readonly #stderr = new LineSplitter();
  #hangingThread: string | undefined;

  constructor(kernel: Kernel, { isQuiet }: { readonly isQuiet: boolean }) {
    this.assertions = new AssertionLines(kernel);
    this.origins = kernel.observer?.findsOrigins === true && !isQuiet ? new OriginReports() : undefined;
    this.#isQuiet = isQuiet;
    this.#kernel = kernel;
  }

  /** If the program has used up its real time: the thread that was running, with its call and place. */
  get hangingThread(): string | undefined {
    return this.#hangingThread;
  }

  /** The last line of output, for quoting. */
  get lastLine(): string {
    return shorten(toPlainText(this.#lastLine), MAX_QUOTED_LENGTH);
  }

  get refusals(): readonly RefusedCall[] {
    return [...this.#refusedCalls].map((call) => ({ hostName: this.#kernel.hostName, call }));
  }

  /** Handles a record that is meant for the log. Returns false for any other. */
  take({ kind, number, bytes }: ProgramOutput): boolean {
    const kernel = this.#kernel;
    const readText = (): string => Buffer.from(bytes).toString();
    switch (kind) {
      case 'output':
        this.#printLines(number === 1 ? this.#stdout : this.#stderr, bytes);
        return true;
      case 'assertions':
        for (const line of this.#assertionLines.write(bytes)) this.assertions.add(line);
        return true;
      case 'origin':
        this.origins?.addOrigin(readText());
        return true;
      case 'refused':
        this.#refusedCalls.add(`${readText()} (${getSystemErrorName(-number)})`);
        this.#addLine(
          'process-remark',
          `is refused the system call ${readText()}: ${getSystemErrorName(-number)}`,
        );
        return true;
      case 'not-simulated':
        this.#refusedCalls.add(`${readText()} (not simulated)`);
        kernel.refuseCall(
          `the system call ${readText()} is not simulated; configure the program to do without it`,
        );
        return true;
      case 'fallback':
        kernel.recordOnce({
          kind: 'warned',
          cause: 'fallback',
          text: `${readText()} was refused, although ext4 has it, so only the program's fallback is tested`,
        });
        return true;
      case 'early-reader':
        kernel.refuseCall(
          `locking or changing ${readText()} while it is open for reading is not simulated, since it is a dependency, a module or very large; touch it in prepare`,
        );
        return true;
      case 'spin':
        kernel.recordOnce({
          kind: 'warned',
          text: `${kernel.hostName} waits in a busy loop, so its other threads run first: ${readText()}`,
        });
        return true;
      case 'hang':
        this.#hangingThread = readText();
        return true;
      default:
        return false;
    }
  }

  /** Call this when the program has ended. */
  end(): void {
    for (const stream of [this.#stdout, this.#stderr]) this.#printLines(stream);
    this.assertions.add(this.#assertionLines.end());
  }

  describeEnd(programEnd: ProgramEnd): ErrorFacts {
    const kind = isFatalSignal(programEnd) ? 'signal' : programEnd.kind;
    // A program that exits says why. A signal or a limit ends it after any line.
    const lines =
      kind === 'exit'
        ? this.#output
        : selectLastWords(this.#output, this.#kernel.now).map((line) => ({ ...line, isRoutine: true }));
    const lastLine = kind === 'exit' ? selectLastWords(this.#output, this.#kernel.now).slice(-1) : [];
    return {
      end: programEnd.text,
      isOutOfTime: isOutOfTime(programEnd),
      isDeliberate:
        !isFatalSignal(programEnd) &&
        !endsInPanic(selectLastWords(this.#output, this.#kernel.now).map(({ text }) => text)),
      ...findBothCauses((find) => {
        const cause = find(lines);
        return cause.length > 0 ? cause : find(lastLine.map((line) => ({ ...line, isRoutine: false })));
      }),
      refusals: this.refusals,
      lastOutput: this.#output.slice(-KEPT_LINES).map(({ text }) => text),
    };
  }

  /** @param bytes none at the end of the stream */
  #printLines(stream: LineSplitter, bytes?: Uint8Array): void {
    const texts = bytes === undefined ? [stream.end()] : stream.write(bytes);
    for (const text of this.#isQuiet ? texts.slice(-SEARCHED_LINES) : texts) {
      if (text.trim() === '') continue;
      const line = { text, tick: this.#kernel.now, isRoutine: stream === this.#stdout };
      if (this.#output.push(line) > SEARCHED_LINES) this.#output.shift();
      this.#addLine('said', text);
    }
  }

  #addLine(kind: 'said' | 'process-remark', text: string): void {
    this.#lastLine = text;
    if (!this.#isQuiet) this.#kernel.record({ kind, text });
  }
}
