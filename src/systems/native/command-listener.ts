import type { Kernel } from '../../sim/kernel/kernel.ts';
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
  kernel: Kernel,
  { kind, connection, number, bytes }: ProgramOutput,
): void {
  const read = (): string => Buffer.from(bytes).toString('latin1');
  if (kind === 'output') listener.onOutput?.(read(), number !== 1);
  else if (kind === 'data' || (kind === 'datagram' && findPeer(kernel, bytes) !== undefined))
    listener.onWrite?.(`${kind} ${connection}`, read());
}

export function reportDatagram(
  listener: CommandListener | undefined,
  kernel: Kernel,
  received: Uint8Array,
): void {
  const host = listener && findPeer(kernel, received);
  if (host !== undefined) listener?.onRead?.(host);
}

/** The record of a datagram begins with a line that has its address. The name server is no peer. */
function findPeer({ names, host: ownHost }: Kernel, record: Uint8Array): number | undefined {
  const [address = ''] = Buffer.from(record).toString('latin1').split('\n', 1);
  return names.findHosts(address).find((host) => host !== ownHost);
}
