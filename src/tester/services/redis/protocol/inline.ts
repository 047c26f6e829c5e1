const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };

/** Matches one argument, capturing it as "double-quoted", 'single-quoted' or bare. */
const WORD = /\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s"']+))(?=\s|$)/sy;

/** Splits an inline Redis command, as typed in telnet, into arguments. Undefined for unbalanced quotes. */
export function splitInline(line: string): readonly string[] | undefined {
  const args: string[] = [];
  const text = line.trimEnd();
  WORD.lastIndex = 0;
  while (WORD.lastIndex < text.length) {
    const match = WORD.exec(text);
    if (match === null) return undefined;
    const [, doubleQuoted, singleQuoted, bare = ''] = match;
    args.push(
      doubleQuoted?.replace(/\\(?:x([0-9a-fA-F]{2})|(.))/gs, decodeEscape) ??
        singleQuoted?.replace(/\\'/g, "'") ??
        bare,
    );
  }
  return args;
}

function decodeEscape(_escape: string, hex: string | undefined, letter = ''): string {
  return hex === undefined ? (ESCAPES[letter] ?? letter) : String.fromCharCode(Number.parseInt(hex, 16));
}
