import { findSimilarName } from '../lib/similar-name.ts';
import { count } from '../lib/words.ts';
import { hasCredentials } from './credentials.ts';

/** The error messages of yargs, and how this program words them. */
const YARGS_MESSAGES: readonly (readonly [
  pattern: RegExp,
  format: (captures: readonly string[], command: TypedCommand) => string | undefined,
])[] = [
  [
    /^Unknown arguments?: (.+)$/,
    ([names = ''], command) => explainUnknownArgument(names.split(', '), command),
  ],
  [/^Not enough arguments following: (.+)$/, ([name]) => `--${name} needs a value`],
  [
    /^Invalid values: Argument: (.+), Given: "(.*)", Choices: (.+)$/,
    ([name, captures, choices = '']) => `--${name} is '${captures}'; allowed: ${choices.replaceAll('"', '')}`,
  ],
  [
    /^Not enough non-option arguments: got (\d+), need at least (\d+)$/,
    ([got, needed], { args }) => {
      const dashed = args.find((word) => word.length > 1 && word.startsWith('-') && !word.startsWith('--'));
      const hint = dashed === undefined ? '' : `; put an argument like ${dashed} after --`;
      return `${args[0]} needs ${count(Number(needed), 'argument')}, and got ${got}${hint}`;
    },
  ],
  [/^Missing required arguments?: (.+)$/, ([name]) => `--${name} is missing`],
  [
    /^Arguments (.+) and (.+) are mutually exclusive$/,
    ([one, other]) => `${one} and ${other} exclude each other; leave one out`,
  ],
  [/^Implications failed: (.+) -> (.+)$/, ([one, other]) => `--${one} goes with --${other} only`],
];

/** Names that the library or other programs use for a flag. */
const SYNONYMS: Readonly<Record<string, string>> = { timeout: 'patience' };

interface TypedCommand {
  readonly args: readonly string[];
  /** Names of the flags that the command takes. */
  readonly flags: readonly string[];
}

/** Rewords an error message of yargs. An unknown one is only put on one line. */
export function formatUsageError(message: string, command: TypedCommand): string {
  const text = message.replaceAll(/\s+/g, ' ').trim();
  for (const [pattern, format] of YARGS_MESSAGES) {
    // The first item of a match is the whole text.
    const reworded = format((pattern.exec(text) ?? []).slice(1), command);
    if (pattern.test(text) && reworded !== undefined) return reworded;
  }
  return text;
}

/** The message for an unknown flag, or for an argument too many. */
function explainUnknownArgument(names: readonly string[], { args, flags }: TypedCommand): string | undefined {
  const [name] = names;
  if (name === undefined) return undefined;
  const typedFlag = args.find((word) => listFlagNames(word).includes(name));
  if (typedFlag === undefined)
    return hasCredentials(args) ? 'there is one argument too many' : `'${name}' is one argument too many`;
  const suggestion = flags.find((flag) => flag === SYNONYMS[name]) ?? findSimilarName(name, flags);
  return `there is no flag ${typedFlag.split('=')[0]}${suggestion === undefined ? '' : ` (did you mean --${suggestion}?)`}`;
}

/** The names that yargs may report for an argument: `no-color` and `color` for `--no-color`. */
function listFlagNames(word: string): readonly (string | undefined)[] {
  const [, name] = /^--?([^=]+)/.exec(word) ?? [];
  return name === undefined ? [] : [name, name.replace(/^no-/, '')];
}
