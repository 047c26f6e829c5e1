/** One element of a pattern: a star, or a test for a single character. */
type Token = '*' | ((character: string) => boolean);

/**
 * Compiles a Redis glob pattern, as used by KEYS, SCAN and PSUBSCRIBE, to a predicate. Supports `*`, `?`,
 * `[a-z]`, `[^a]`, and `\` to escape a character.
 */
export function createGlob(pattern: string): (text: string) => boolean {
  const tokens = tokenize(pattern);
  return (text) => {
    let tokenIndex = 0;
    let position = 0;
    // The backtracking point: on a mismatch, the latest star consumes one more character.
    let backtrack: { readonly tokenIndex: number; position: number } | undefined;
    while (position < text.length || tokenIndex < tokens.length) {
      const token = tokens[tokenIndex];
      if (token === '*') {
        tokenIndex += 1;
        backtrack = { tokenIndex, position };
      } else if (token !== undefined && position < text.length && token(text.charAt(position))) {
        tokenIndex += 1;
        position += 1;
      } else if (backtrack !== undefined && backtrack.position < text.length) {
        backtrack.position += 1;
        ({ tokenIndex, position } = backtrack);
      } else return false;
    }
    return true;
  };
}

function tokenize(pattern: string): readonly Token[] {
  const tokens: Token[] = [];
  for (let position = 0; position < pattern.length; position += 1) {
    const character = pattern.charAt(position);
    if (character === '*') {
      if (tokens.at(-1) !== '*') tokens.push('*');
    } else if (character === '?') tokens.push(() => true);
    else if (character === '[') {
      const characterClass = parseCharacterClass(pattern, position + 1);
      tokens.push(characterClass.matches);
      position = characterClass.end;
    } else {
      if (character === '\\' && position + 1 < pattern.length) position += 1;
      const literal = pattern.charAt(position);
      tokens.push((other) => other === literal);
    }
  }
  return tokens;
}

/** Parses a class such as `[a-z]` from after the `[`. `end` is the index of the `]`, or the text's length. */
function parseCharacterClass(
  pattern: string,
  start: number,
): { readonly matches: (character: string) => boolean; readonly end: number } {
  const isNegated = pattern.charAt(start) === '^';
  const ranges: (readonly [string, string])[] = [];
  let position = isNegated ? start + 1 : start;
  for (; position < pattern.length && pattern.charAt(position) !== ']'; position += 1) {
    const first = pattern.charAt(position);
    if (first === '\\' && position + 1 < pattern.length) {
      position += 1;
      ranges.push([pattern.charAt(position), pattern.charAt(position)]);
    } else if (pattern.charAt(position + 1) === '-' && position + 2 < pattern.length) {
      const rangeEnd = pattern.charAt(position + 2);
      ranges.push(first <= rangeEnd ? [first, rangeEnd] : [rangeEnd, first]);
      position += 2;
    } else ranges.push([first, first]);
  }
  const has = (character: string): boolean =>
    ranges.some(([first, last]) => first <= character && character <= last);
  return { matches: (character) => has(character) !== isNegated, end: position };
}
