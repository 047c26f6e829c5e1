/** Ends the run, and says what the function should have returned. */
export type Reject = (allowed: string) => never;

/** Which function of an adapter does a call, with which arguments, and what its result means. */
export interface AdapterFunction<Outcome> {
  readonly name: string;
  readonly fields: Readonly<Record<string, unknown>>;
  readonly toOutcome: (result: unknown, reject: Reject) => Outcome;
}

export const requireTrue = (result: unknown, reject: Reject): Record<string, never> =>
  result === true ? {} : reject('true if it has taken effect, and false if not');

export function toText(result: unknown, reject: Reject): string | null {
  if (result === null || result === undefined) return null;
  return typeof result === 'string' || typeof result === 'number'
    ? `${result}`
    : reject('the value as a string, or null');
}

/** Many clients return integers as text. */
export function toNumber(value: unknown): number | undefined {
  const isDigits = typeof value === 'bigint' || (typeof value === 'string' && /^-?\d+$/.test(value));
  const number = isDigits ? Number(value) : value;
  return typeof number === 'number' && Number.isSafeInteger(number) ? number : undefined;
}

export function toNumbers(list: unknown): readonly number[] | undefined {
  const numbers = Array.isArray(list) ? list.map(toNumber) : undefined;
  return numbers?.every((number) => number !== undefined) ? numbers : undefined;
}
