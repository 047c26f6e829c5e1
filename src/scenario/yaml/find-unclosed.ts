import { CST, Lexer } from 'yaml';

/** These tokens of the lexer stand for no text. */
const MARKERS: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];
const CLOSERS: Readonly<Record<string, string>> = { '{': '}', '[': ']' };

/**
 * Returns the offset of the quote or bracket that is left open, if one may have caused the error at `errorOffset`. A
 * parser notices that only where the text can no longer go on, which may be many lines later.
 */
export function findUnclosed(text: string, errorOffset: number): number | undefined {
  const open: number[] = [];
  let [offset, previous] = [0, ''];
  for (const token of new Lexer().lex(text)) {
    const isSyntax = previous !== CST.SCALAR;
    const end = offset + (isSyntax && MARKERS.includes(token) ? 0 : token.length);
    previous = token;
    if (isSyntax && /^["']/.test(token) && offset <= errorOffset) {
      const isEnded = token.length > 1 && token.at(-1) === token[0];
      // The quote that ends it may be the first one of a later text.
      const endsAtError = token.includes('\n') && !text.slice(end, errorOffset).includes('\n');
      if (!isEnded || endsAtError) return offset;
    } else if (isSyntax && (token === '{' || token === '[')) open.push(offset);
    else if (isSyntax && ['}', ']', CST.FLOW_END].includes(token)) {
      if (CLOSERS[text.charAt(open.at(-1) ?? -1)] !== token) break;
      open.pop();
    }
    offset = end;
  }
  return open.findLast((start) => start <= errorOffset);
}
