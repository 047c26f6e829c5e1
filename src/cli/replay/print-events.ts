/** Prints the events of `replay`: one by one on a terminal, or all at once. */
import type { Paint } from '../../report/terminal/paint.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { out } from '../output.ts';

const HELP = 'enter: next event   t: next tick   s: state of the node   q: quit';

/** Prints events one by one as keys are pressed, until the last one or `q`. */
export async function stepThrough(
  events: readonly TraceEvent[],
  format: (event: TraceEvent) => string,
  formatNode: (tick: number) => readonly string[],
  paint: Paint,
): Promise<void> {
  out.line(paint.faint(HELP));
  let nextIndex = 0;
  const printNext = (): void => {
    const event = events[nextIndex];
    if (event !== undefined) out.line(format(event));
    nextIndex += 1;
  };
  printNext();
  for await (const key of readKeys()) {
    const lastPrinted = events[nextIndex - 1];
    if (key === 'q' || lastPrinted === undefined) return;
    if (key === 's') for (const line of formatNode(lastPrinted.tick)) out.line(line);
    if (key === '\r' || key === '\n' || key === ' ') printNext();
    if (key === 't') {
      const { tick } = events[nextIndex] ?? lastPrinted;
      while (events[nextIndex]?.tick === tick) printNext();
    }
    if (nextIndex >= events.length) return;
  }
}

/** Reads single keys, without waiting for the end of a line. */
async function* readKeys(): AsyncGenerator<string> {
  const { stdin } = process;
  stdin.setRawMode(true);
  try {
    for await (const chunk of stdin) {
      for (const letter of String(chunk)) {
        // Ctrl-C and Ctrl-D, which raw mode does not handle.
        if (letter === '\u0003' || letter === '\u0004') return;
        yield letter;
      }
    }
  } finally {
    stdin.setRawMode(false);
    stdin.pause();
  }
}

/** Lines for each system call, since one for each line would be slow. */
const LINES_PER_WRITE = 500;

/** Prints all events, for an output that is not a terminal. */
export function printAll(
  events: readonly TraceEvent[],
  format: (event: TraceEvent) => string,
  paint: Paint,
): void {
  for (let from = 0; from < events.length; from += LINES_PER_WRITE)
    out.line(
      events
        .slice(from, from + LINES_PER_WRITE)
        .map(format)
        .join('\n'),
    );
  if (events.length === 0) out.line(paint.faint('  no event of this run matches the filters'));
}
