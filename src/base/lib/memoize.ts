/** Returns a function that computes each result only once, even one that is undefined. */
export function memoize<Input, Result>(
  compute: (input: Input) => Result,
  getKey: (input: Input) => unknown = (input) => input,
): (input: Input) => Result {
  const results = new Map<unknown, Result>();
  return (input) => {
    const key = getKey(input);
    if (!results.has(key)) results.set(key, compute(input));
    return results.get(key) as Result;
  };
}
