/** `init` writes a flow unasked, which must not stop the `flow` command that a script may run next. */
import { createHash } from 'node:crypto';
import { lstatSync, readFileSync } from 'node:fs';

const MARK = '// `orrery flow` may replace this file until you edit it. Checksum: ';
const MAX_BYTES = 5_000_000;

export function markReplaceable(script: string): string {
  return `${script}${MARK}${createHash('sha256').update(script).digest('hex').slice(0, 16)}\n`;
}

/** Returns the text of a marked flow that nobody has edited. */
export function readReplaceable(path: string): string | undefined {
  const status = lstatSync(path, { throwIfNoEntry: false });
  const text = status?.isFile() && status.size <= MAX_BYTES ? readFileSync(path, 'utf8') : '';
  return text === markReplaceable(text.slice(0, text.lastIndexOf(MARK))) ? text : undefined;
}
