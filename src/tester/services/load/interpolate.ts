import { LIMITS, Quota, requireDepth } from '../../../base/lib/limits.ts';

export type LookUp = (name: string) => string | undefined;

/**
 * Replaces `$A`, `${A}`, `${A:-default}`, `${A:+other}`, `${A:?error}` and `$$`, as the Compose specification says.
 * @param onUnset gives the value of a variable that has neither a value nor a default
 * @param expansion is charged with each value that is filled in
 * @throws LimitError
 */
export function interpolate(
  text: string,
  lookUp: LookUp,
  onUnset: (name: string) => string = () => '',
  expansion: Quota = createEnvQuota(),
  depth = 0,
): string {
  requireDepth(depth);
  const reference = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?:\}|(:?)([-+?])))/g;
  let result = '';
  let end = 0;
  for (let match = reference.exec(text); match !== null; match = reference.exec(text)) {
    const [, bare, name = bare, colon, operator] = match;
    const start = reference.lastIndex;
    result += text.slice(end, match.index);
    end = reference.lastIndex = operator === undefined ? start : findClosingBrace(text, start) + 1;
    const expandOperand = (): string =>
      interpolate(text.slice(start, end - 1), lookUp, onUnset, expansion, depth + 1);
    const value = name === undefined ? '$' : lookUp(name);
    expansion.spend(value?.length ?? 0);
    const isSet = value !== undefined && (value !== '' || colon !== ':');
    if (operator === '+') result += isSet ? expandOperand() : '';
    else if (isSet) result += value;
    else result += operator === '-' ? expandOperand() : onUnset(name ?? '');
  }
  return result + text.slice(end);
}

export function createEnvQuota(): Quota {
  return new Quota(LIMITS.envExpansion, 'characters when variables are expanded');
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
