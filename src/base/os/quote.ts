/**
 * Quotes an argument for a POSIX shell if necessary: `a b` becomes `'a b'`. `a=b` is also quoted, because at
 * the start of a command the shell would parse it as an assignment.
 */
export function quote(argument: string): string {
  return /^(--[\w-]+=)?[\w@%+:,./-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", `'\\''`)}'`;
}

/** Quotes a path, and prepends `./` if it could be mistaken for a flag. */
export function quotePath(path: string): string {
  const safe = path.startsWith('-') ? `./${path}` : path;
  if (!safe.includes('\n')) return quote(safe);
  // A printed command is one line, and not every shell has $'…'.
  return `"$(printf %b ${quote(safe.replaceAll('\\', '\\\\').replaceAll('\n', '\\n'))})"`;
}
