/** Decides by brute force whether some order of operations explains their answers. It shares no code with `src/check`. */

export interface Operation {
  readonly kind: string;
  readonly key: string;
  readonly value?: string | null;
  readonly expected?: string | null;
  readonly start: number;
  /** Infinity if the client got no answer. The operation may then take effect at any later time, or never. */
  readonly end: number;
  readonly result?: { readonly answer: string; readonly value?: string | null };
}

type State = string | null;

/** Returns what a sound store answers in this state, and its next state. */
function apply({ kind, value = null, expected }: Operation, state: State): readonly [string, State] {
  if (kind === 'read') return ['value', state];
  if (kind === 'create' && state !== null) return ['exists', state];
  if ((kind === 'update' || kind === 'delete') && state === null) return ['absent', state];
  return kind === 'cas' && state !== expected ? ['mismatch', state] : ['done', value];
}

function canOrder(operations: readonly Operation[]): boolean {
  const failed = new Set<string>();
  const search = (left: readonly Operation[], state: State): boolean => {
    const firstEnd = Math.min(...left.map(({ end }) => end));
    if (firstEnd === Infinity) return true;
    const name = `${state} ${left.map(({ start }) => start)}`;
    if (failed.has(name)) return false;
    failed.add(name);
    return left.some((next) => {
      const [answer, nextState] = apply(next, state);
      const { kind, start, result } = next;
      const fits = result
        ? result.answer === answer && (kind !== 'read' || result.value === state)
        : answer === 'done';
      return (
        start < firstEnd &&
        fits &&
        search(
          left.filter((other) => other !== next),
          nextState,
        )
      );
    });
  };
  return search(operations, null);
}

export function isExplained(operations: readonly Operation[]): boolean {
  return [...Map.groupBy(operations, ({ key }) => key).values()].every(canOrder);
}
