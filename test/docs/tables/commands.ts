import type { Argv, CommandModule, Options } from 'yargs';
import { runCommandLine } from '../../../src/cli/command-line.ts';
import type { GlobalFlags } from '../../../src/cli/flags.ts';
import { code, plain, table } from './table.ts';

/** How the pages call the program; `$0` and `./Application` in its own texts. */
const PROGRAM = 'npx orrery';
const EXAMPLES = 'Examples:';

interface Flag {
  readonly name: string;
  readonly options: Options;
}

interface Command {
  readonly name: string;
  /** With its operands. */
  readonly usage: string;
  readonly about: string;
  readonly flags: readonly Flag[];
  readonly examples: readonly (readonly [line: string, about: string])[];
  /** What its help says at the end. */
  readonly epilogue: string;
}

/** Each command with what it is for. */
export function commandTable(): string {
  return table(
    ['command', 'what it does'],
    commands().map(({ name, usage, about }) => [`[\`${usage}\`](#${name})`, plain(about)]),
  );
}

/** A section for each command: operands and flags, and how it is called. */
export function flagTables(): string {
  return commands().map(sectionOf).join('\n');
}

function sectionOf({ name, usage, about, flags, examples, epilogue }: Command): string {
  const rows = flags.map(({ name: flag, options }) => [code(flag), meaningOf(options), fallbackOf(options)]);
  const shown = examples.map(([line, says]) => [code(line), plain(says)]);
  return [
    `### ${name}\n\n${code(`${PROGRAM} ${usage}`)}: ${plain(about)}.\n`,
    ...(rows.length === 0 ? [] : [table(['operand or flag', 'meaning', 'default'], rows)]),
    ...(shown.length === 0 ? [] : [table(['example', 'what it does'], shown)]),
    ...(epilogue === ''
      ? []
      : [epilogue.includes('\n') ? `\`\`\`text\n${epilogue}\n\`\`\`\n` : `${plain(epilogue)}\n`]),
  ].join('\n');
}

function meaningOf({ describe = '', choices }: Options): string {
  const allowed =
    choices === undefined ? '' : `: ${choices.map((choice) => code(String(choice))).join(', ')}`;
  return `${plain(ours(describe))}${allowed}`;
}

function fallbackOf({ default: fallback, defaultDescription, demandOption }: Options): string {
  if (demandOption === true) return 'required';
  if (defaultDescription !== undefined) return plain(defaultDescription);
  return fallback === undefined || fallback === false || String(fallback) === ''
    ? ''
    : code(String(fallback));
}

function ours(text: string): string {
  return text.replaceAll('./Application', PROGRAM).replaceAll('$0', PROGRAM);
}

let known: readonly Command[] | undefined;

/** As the program declares them, before it reads its command line: here one that it refuses. */
function commands(): readonly Command[] {
  if (known !== undefined) return known;
  const found: Command[] = [];
  runCommandLine(['--declared'], (module) => {
    if (module.describe !== false) found.push(read(module));
  }).catch(() => {});
  known = found;
  return found;
}

function read(module: CommandModule<GlobalFlags, never>): Command {
  const { command = '', describe = '', builder } = module;
  const forms = typeof command === 'string' ? [command] : command;
  const flags = new Map<string, Flag>();
  const examples: [string, string][] = [];
  const epilogues: string[] = [];
  // Stands for the parser, and notes what is declared.
  const line = {
    positional: (name: string, options: Options) => {
      flags.set(name, { name: options.array === true ? `${name}..` : name, options });
      return line;
    },
    option: (name: string, options: Options) => {
      flags.set(name, { name: `--${name}`, options });
      return line;
    },
    example: (words: string, about: string) => {
      examples.push([ours(words), ours(about)]);
      return line;
    },
    epilogue: (text: string) => {
      epilogues.push(text);
      return line;
    },
    conflicts: () => line,
  };
  if (typeof builder === 'function') builder(line as object as Argv<GlobalFlags>);
  const usage = forms.find((form) => !form.startsWith('$0')) ?? '';
  return {
    name: usage.split(' ')[0] ?? '',
    usage,
    about: ours(String(describe)),
    flags: [...flags.values()],
    examples: [...examples, ...epilogues.flatMap(examplesIn)],
    epilogue: ours(epilogues.filter((text) => !text.startsWith(EXAMPLES)).join('\n')).trim(),
  };
}

/** Examples that a help text has at its end: a line to copy, and below it what it does. */
function examplesIn(epilogue: string): readonly (readonly [line: string, about: string])[] {
  if (!epilogue.startsWith(EXAMPLES)) return [];
  return [...epilogue.matchAll(/^ {2}(\S.*)\n +(\S.*)$/gm)].map(([, line = '', about = '']) => [
    ours(line),
    ours(about),
  ]);
}
