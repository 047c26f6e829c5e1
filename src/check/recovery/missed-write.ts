/** Reduces a disagreement of hosts to a write that some of them lack. It chooses the evidence, and decides no verdict. */
import type { Access } from './accesses.ts';

export interface MissedWrite {
  readonly write: Access;
  /** The final reads that do not show it. */
  readonly lacking: readonly Access[];
}

/**
 * Returns undefined if no write explains the difference, as with lists that differ only in their order.
 * @param accesses those of one key, in the order of their requests
 * @param reads the final reads of that key
 */
export function findMissedWrite(
  accesses: readonly Access[],
  reads: readonly Access[],
): MissedWrite | undefined {
  const shown = accesses
    .filter(({ call }) => call.position < (reads[0]?.call.position ?? 0))
    .filter(
      ({ kind, outcome, value }) =>
        kind === 'add' || (kind === 'put' && (value !== null || outcome !== 'failed')),
    )
    .map((write) => ({ write, lacking: reads.filter((read) => !shows(read, write)) }))
    .filter(({ lacking }) => lacking.length > 0 && lacking.length < reads.length);
  const last = shown.at(-1);
  if (last?.write.kind !== 'put') return shown[0];
  // Either of two overlapping writes may win, so the fewer hosts count as the odd ones.
  return shown
    .filter(({ write }) => (write.end?.position ?? Infinity) > last.write.call.position)
    .sort((a, b) => b.lacking.length - a.lacking.length)
    .at(-1);
}

export function shows(read: Access, { kind, value }: Access): boolean {
  if (read.kind !== 'read' || read.outcome !== 'ok') return false;
  return kind === 'add' ? read.elements?.includes(`${value}`) === true : read.value === value;
}
