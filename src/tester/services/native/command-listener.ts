import type { ProgramEnd } from './program-end.ts';
import type { ProgramOutput } from './server-program.ts';

/** Who has started a command that is no service. It may fail, and its output is not traced. Bytes are one in each character. */
export interface CommandListener {
  /** How much later in its first millisecond it starts. */
  readonly startOffsetNs?: number;
  onEnd(end: ProgramEnd, lastLine: string): void;
  onOutput?(bytes: string, isError: boolean): void;
  /** It has received data from another host. */
  onRead?(host: number): void;
  onWrite?(connection: string, bytes: string): void;
}

export function reportOutput(
  listener: CommandListener,
  { kind, connection, number, bytes }: ProgramOutput,
): void {
  const read = (): string => Buffer.from(bytes).toString('latin1');
  if (kind === 'output') listener.onOutput?.(read(), number !== 1);
  else if (kind === 'data') listener.onWrite?.(`tcp ${connection}`, read());
}
