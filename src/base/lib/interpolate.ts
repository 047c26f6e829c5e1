export type LookUp = (name: string) => string | undefined;

/**
 * Replaces `$A`, `${A}`, `${A:-default}`, `${A:+other}`, `${A:?error}` and `$$`, as the Compose specification says.
 * @param onUnset gives the value of a variable that has neither a value nor a default
 */
export function interpolate(
  text: string,
  lookUp: LookUp,
  onUnset: (name: string) => string = () => '',
): string {
  const reference = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?:\}|(:?)([-+?])))/g;
  let result = '';
  let end = 0;
  for (let match = reference.exec(text); match !== null; match = reference.exec(text)) {
    const [, bare, name = bare, colon, operator] = match;
    const start = reference.lastIndex;
    result += text.slice(end, match.index);
    end = reference.lastIndex = operator === undefined ? start : findClosingBrace(text, start) + 1;
    const expandOperand = (): string => interpolate(text.slice(start, end - 1), lookUp, onUnset);
    const value = name === undefined ? '$' : lookUp(name);
    const isSet = value !== undefined && (value !== '' || colon !== ':');
    if (operator === '+') result += isSet ? expandOperand() : '';
    else if (isSet) result += value;
    else result += operator === '-' ? expandOperand() : onUnset(name ?? '');
  }
  return result + text.slice(end);
}

function findClosingBrace(text: string, start: number): number {
  let depth = 1;
  for (let index = start; index < text.length; index += 1) {
    if (text[index] === '{') depth += 1;
    if (text[index] === '}') depth -= 1;
    if (depth === 0) return index;
  }
  return text.length;
}
