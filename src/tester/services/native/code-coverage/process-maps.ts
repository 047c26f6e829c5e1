import { readFileSync } from 'node:fs';

/** A line of proc_pid_maps(5). */
export interface Mapping {
  readonly start: number;
  readonly end: number;
  readonly rights: string;
  /** The address that offset 0 of the file would have. */
  readonly base: number;
  /** Is the same in a fork, and after the file was renamed or deleted. */
  readonly id: string;
  readonly path: string;
}

export function readMappings(tid: number): readonly Mapping[] {
  const lines = readFileSync(`/proc/${tid}/maps`, 'utf8').matchAll(
    /^(\w+)-(\w+) (\S+) (\w+) (\S+ \d+) *(.*)$/gm,
  );
  return [...lines].map(([, from, to, rights = '', offset, inode, path = '']) => {
    const start = Number(`0x${from}`);
    const base = start - Number(`0x${offset}`);
    return { start, end: Number(`0x${to}`), rights, base, id: `${inode} ${base}`, path };
  });
}
