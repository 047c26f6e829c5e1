import { findSimilarName, suggestName } from '../base/lib/similar-name.ts';
import { formatCount } from '../base/lib/words.ts';
import { applicationCommand } from '../base/os/home.ts';
import { badUsage, type UserError } from '../base/os/user-error.ts';
import { SCENARIO_NAMES } from '../runner/run/variation.ts';
import { CLASSIC } from '../store/node/profiles.ts';
import { hasCredentials } from './credentials.ts';

/** Returns a friendlier message, or `undefined` to keep the original. */
type Reword = (groups: readonly string[], command: CommandLine) => string | undefined;

/** Maps yargs error messages to friendlier ones. Each function receives the pattern's capture groups. */
const YARGS_MESSAGES: readonly (readonly [pattern: RegExp, reword: Reword])[] = [
  [
    /^Unknown arguments?: (.+)$/,
    ([names = ''], command) => explainUnknownArgument(names.split(', '), command),
  ],
  [/^Not enough arguments following: (.+)$/, ([name]) => `--${name} needs a value`],
  [
    /^Invalid values: Argument: (.+), Given: "(.*)", Choices: (.+)$/,
    ([name, givenValue, choices = '']) =>
      `--${name} is '${givenValue}'; allowed: ${choices.replaceAll('"', '')}`,
  ],
  [
    /^Not enough non-option arguments: got (\d+), need at least (\d+)$/,
    ([got, needed], { command, args }) => {
      const dashedArg = args.find((arg) => arg.length > 1 && arg.startsWith('-') && !arg.startsWith('--'));
      const hint = dashedArg === undefined ? '' : `; put an argument like ${dashedArg} after --`;
      return `${command} needs ${formatCount(Number(needed), 'argument')}, and got ${got}${hint}`;
    },
  ],
  [/^Missing required arguments?: (.+)$/, ([name]) => `--${name} is missing`],
  [
    /^Arguments (.+) and (.+) are mutually exclusive$/,
    ([first, second]) => `${first} and ${second} exclude each other; leave one out`,
  ],
  [/^Implications failed: (.+) -> (.+)$/, ([first, second]) => `--${first} goes with --${second} only`],
];

/** Maps option names used by the library or other tools to the equivalent flag, for suggestions. */
const SYNONYMS: Readonly<Record<string, string>> = { timeout: 'patience' };

/** The command line being parsed. */
interface CommandLine {
  /** The selected command, such as `store put`. */
  readonly command: string;
  readonly args: readonly string[];
  /** The names of the flags that the command accepts. */
  readonly flags: readonly string[];
}

/** Rewrites a yargs error message. An unrecognized one is just collapsed to a single line. */
export function formatUsageError(message: string, command: CommandLine): string {
  const text = message.replaceAll(/\s+/g, ' ').trim();
  for (const [pattern, reword] of YARGS_MESSAGES) {
    const match = pattern.exec(text);
    const reworded = match === null ? undefined : reword(match.slice(1), command);
    if (reworded !== undefined) return reworded;
  }
  return text;
}

/** Explains an unknown flag or an extra operand. An operand that may be part of a secret is not echoed. */
function explainUnknownArgument(names: readonly string[], { args, flags }: CommandLine): string | undefined {
  const [name] = names;
  if (name === undefined) return undefined;
  const typedFlag = args.find((arg) => listFlagNames(arg).includes(name));
  if (typedFlag === undefined)
    return hasCredentials(args) ? 'there is one argument too many' : `'${name}' is one argument too many`;
  const suggestion = flags.find((flag) => flag === SYNONYMS[name]) ?? findSimilarName(name, flags);
  const hint = suggestion === undefined ? '' : ` (did you mean --${suggestion}?)`;
  return `there is no flag ${typedFlag.split('=')[0]}${findOtherWay(name, flags) ?? hint}`;
}

/** Points to the command or flag that does what an unknown flag asks for. */
function findOtherWay(name: string, flags: readonly string[]): string | undefined {
  if (name === 'seeds' && flags.includes('seed'))
    return '; for one seed write --seed N, and for many: sweep FILE --seeds N';
  const isSetting = SCENARIO_NAMES.includes(name) || Object.hasOwn(CLASSIC, name);
  return isSetting && flags.includes('set') ? `; write --set ${name}=VALUE` : undefined;
}

/** Returns the names under which yargs may report an argument: `no-color` and `color` for `--no-color`. */
function listFlagNames(arg: string): readonly (string | undefined)[] {
  const [, name] = /^--?([^=]+)/.exec(arg) ?? [];
  return name === undefined ? [] : [name, name.replace(/^no-/, '')];
}

/** Creates the error for a word after `store` that is missing, or is none of its commands. */
export function createStoreUsageError(name: string | undefined, names: readonly string[]): UserError {
  const helpHint = `for help: ${applicationCommand()} store --help`;
  if (name === undefined) return badUsage(`store needs a command, such as cluster, get or put; ${helpHint}`);
  const hint = suggestName(name, names);
  return badUsage(`store has no command called ${name}${hint}; ${helpHint}`);
}
