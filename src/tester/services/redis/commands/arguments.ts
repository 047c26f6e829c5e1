/** Parses the arguments of Redis commands. Invalid input throws a `CommandError` with Redis's message. */
import { CommandError, notInteger, syntaxError, wrongArity } from '../data/command-error.ts';
import { parseDouble, parseInteger } from '../data/numbers.ts';

export function readInteger(text: string, message?: string): number {
  const value = parseInteger(text);
  if (value === undefined) throw message === undefined ? notInteger() : new CommandError(message);
  return value;
}

/** Parses a non-negative integer. */
export function readCount(text: string, message = 'ERR value is out of range, must be positive'): number {
  const value = parseInteger(text);
  if (value === undefined || value < 0) throw new CommandError(message);
  return value;
}

export function readDouble(text: string, message = 'ERR value is not a valid float'): number {
  const value = parseDouble(text);
  if (value === undefined) throw new CommandError(message);
  return value;
}

/** A cursor over a command's trailing options, such as `NX EX 10`. Reading past the end is a syntax error. */
export class OptionReader {
  readonly #args: readonly string[];
  #index = 0;

  constructor(args: readonly string[]) {
    this.#args = args;
  }

  get remaining(): number {
    return this.#args.length - this.#index;
  }

  /** Consumes the next argument and returns it in upper case. */
  nextKeyword(): string {
    return this.nextValue().toUpperCase();
  }

  /** Consumes the next argument and returns it as is. */
  nextValue(): string {
    const argument = this.#args[this.#index];
    if (argument === undefined) throw syntaxError();
    this.#index += 1;
    return argument;
  }
}

/** Groups alternating keys and values into pairs. Throws if the number of arguments is odd. */
export function readPairs(
  args: readonly string[],
  commandName: string,
): readonly (readonly [string, string])[] {
  if (args.length % 2 !== 0) throw wrongArity(commandName);
  const pairs: (readonly [string, string])[] = [];
  for (let index = 0; index < args.length; index += 2) pairs.push([args[index] ?? '', args[index + 1] ?? '']);
  return pairs;
}
