import { statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { attempt } from '../../../base/lib/attempt.ts';
import { mapTexts } from '../../../base/lib/json.ts';
import { LIMITS, Quota } from '../../../base/lib/limits.ts';
import { formatCount } from '../../../base/lib/words.ts';
import { decodeText, NOT_TEXT } from '../../../base/os/decode-text.ts';
import { readStart } from '../../../base/os/read-in-chunks.ts';
import { badInput, withinLimits } from '../../../base/os/user-error.ts';
import { quoteWord, splitCommand } from '../../../systems/process/command-words.ts';
import type { CommandPlan, ProcessPlan, WorkloadHostPlan } from '../../plan/services.ts';
import { listSkippedLines, parseComposeEnv, parseNodeEnv } from './env-file.ts';

/** `${envFile.NAME}` lets a scenario use a secret without holding it. `${envFile.NAME:key}` is a parameter of a URL. */
export const ENV_REFERENCE = /\$\{envFile\.([^{}\s:]+)(?::([\w.-]+))?\}/g;

const SCRIPT_BYTES = 65_536;

/** In a script of the shell. */
const CLOSED_QUOTES = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/g;

const warnedFiles = new Set<string>();

type Texts = Readonly<Record<string, string>>;

/**
 * Returns the plan with the variables of its `envFile` in its `env`, and in place of references to them. A later
 * file overrides an earlier one.
 * @throws UserError if a file cannot be read, or a reference has no value
 */
export function withEnvFiles(plan: ProcessPlan, folder: string): ProcessPlan {
  if (plan.envFile === undefined) return plan;
  const { texts, lookUp } = readVariables(plan, folder);
  const fill = (text: string, isScript = false): string =>
    text.replace(ENV_REFERENCE, (_, name: string, key: string | undefined, at: number) => {
      const value = lookUp(name, key);
      const isQuoted = isScript && text.slice(0, at).replaceAll(CLOSED_QUOTES, '').match(/['"]/)?.[0] === "'";
      if (value !== undefined) return isQuoted ? value.replaceAll("'", `'\\''`) : value;
      throw badInput(
        `${plan.service}: ${key === undefined ? '' : `the parameter ${key} of `}${name} is not set; add it to ${plan.envFile?.join(' or ')}`,
      );
    });
  const fillAll = (all: Texts = {}): Texts =>
    Object.fromEntries(Object.entries(all).map(([name, text]) => [name, fill(text)]));
  const fillCommand = (line: string): string =>
    fill(line) === line
      ? line
      : splitCommand(line)
          .map((word, index, [program = '', flag]) =>
            quoteWord(fill(word, index === 2 && flag === '-c' && /\b(?:ba)?sh$/.test(program))),
          )
          .join(' ');
  // Node sorts them too, and their order can change a run.
  const inherited = texts.flatMap((text) => [...parseNodeEnv(text)].sort(([a], [b]) => (a < b ? -1 : 1)));
  const env = { ...Object.fromEntries(inherited), ...fillAll(plan.env) };
  if (plan.command === undefined) return { ...plan, env };
  const { command, files, ready } = plan;
  return {
    ...plan,
    env,
    command: fillCommand(command),
    ...(files && { files: fillAll(files) }),
    ...(ready && 'command' in ready && { ready: { command: fillCommand(ready.command) } }),
  };
}

function readVariables(
  { envFile = [], env = {} }: ProcessPlan,
  folder: string,
): { readonly texts: readonly string[]; lookUp(name: string, key?: string): string | undefined } {
  const texts = envFile.map((file) => readEnvText(resolve(folder, file)));
  const own = new Map(Object.entries(env).filter(([, text]) => text.search(ENV_REFERENCE) < 0));
  const values = withinLimits(envFile.join(', '), () =>
    parseComposeEnv(
      texts.join('\n'),
      () => undefined,
      (name) => own.get(name),
    ),
  );
  return {
    texts,
    lookUp: (name, key) =>
      key === undefined ? values.get(name) : findParameter(values.get(name) ?? '', key),
  };
}

/**
 * A workload refers to the files of all services. Its requests are filled in when they are sent, since each part escapes a
 * value in its own way.
 * @throws UserError unless each reference has exactly one value
 */
export function withReferences(
  plan: WorkloadHostPlan,
  all: readonly ProcessPlan[],
  folder: string,
): WorkloadHostPlan {
  const references: Record<string, string> = {};
  const { env } = mapTexts(plan, (text) =>
    text.replace(ENV_REFERENCE, (reference, name: string, key: string | undefined) => {
      const [value, other] = new Set(
        all.flatMap((one) => readVariables(one, folder).lookUp(name, key) ?? []),
      );
      if (value === undefined)
        throw badInput(`workload: ${reference} is not set; add it to the envFile of a service`);
      if (other !== undefined)
        throw badInput(`workload: ${reference} differs between the services; use a name that has one value`);
      references[reference] = value;
      return value;
    }),
  );
  return { ...plan, references, ...(env && { env }) };
}

/** Lists the variables in the `envFile` of a plan, in both dialects, and also those that are overridden. */
export function listFileVariables(
  { envFile = [] }: ProcessPlan,
  folder: string,
): readonly (readonly [string, string])[] {
  return envFile.flatMap((file) => {
    const text = readEnvText(resolve(folder, file));
    warnOfSkippedLines(resolve(folder, file), text);
    return [...parseNodeEnv(text), ...withinLimits(file, () => parseComposeEnv(text, () => undefined))];
  });
}

/** Returns it as it is written, with its escapes. */
function findParameter(url: string, key: string): string | undefined {
  const parameters = url.slice(url.indexOf('?') + 1).split('&');
  return parameters.find((parameter) => parameter.startsWith(`${key}=`))?.slice(key.length + 1);
}

/**
 * Invalid bytes do no harm in a comment, as in one in Latin-1.
 * @throws UserError
 */
export function readEnvText(path: string): string {
  const bytes = readEnvBytes(path);
  withinLimits(path, () => new Quota(LIMITS.envFile, 'bytes').spend(bytes.length));
  const text = decodeText(bytes, { fatal: false });
  if (/[\0\uFFFD]/.test(text.replace(/(^|\s)#.*/g, ''))) throw badInput(`${path}: ${NOT_TEXT}`);
  return text;
}

/** Warns once for each file. The lines themselves may hold secrets. */
function warnOfSkippedLines(path: string, text: string): void {
  const [first, ...others] = listSkippedLines(text);
  if (first === undefined || warnedFiles.has(path)) return;
  warnedFiles.add(path);
  const more = others.length === 0 ? '' : `, here and in ${formatCount(others.length, 'later line')}`;
  process.stderr.write(
    `warning: ${relative('.', path)}:${first}: envFile skips text${more}; write NAME=value, or begin a comment with #\n`,
  );
}

function readEnvBytes(path: string): Buffer {
  try {
    return readStart(path, LIMITS.envFile + 1);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw badInput(`envFile: cannot read ${path} (${code}); give a file, relative to the scenario`);
  }
}

/**
 * Like `withEnvFiles`, but a command also gets `PYTHONUNBUFFERED`, since Python buffers what it prints into a pipe, and a
 * kill loses those lines. An empty value in `env` stands for none.
 */
export function withVariables(plan: ProcessPlan, folder: string): ProcessPlan {
  if (plan.command === undefined) return withEnvFiles(plan, folder);
  const { PYTHONUNBUFFERED, ...env } = plan.env ?? {};
  if (PYTHONUNBUFFERED === '') return withEnvFiles({ ...plan, env }, folder);
  const filled = withEnvFiles(plan, folder) as CommandPlan;
  const isOwn = filled.env?.['PYTHONUNBUFFERED'] !== undefined || setsUnbuffered(plan, folder);
  return { ...filled, env: { PYTHONUNBUFFERED: '1', ...filled.env }, isUnbufferedByDefault: !isOwn };
}

/** The tracer drops the default for output into a file, but cannot tell it from the same value in a start script. */
function setsUnbuffered({ command, cwd = '.', files = {} }: CommandPlan, folder: string): boolean {
  const paths = command.split(/[\s'";&|]+/).map((word) => resolve(folder, cwd, word));
  const scripts = paths.map((path) =>
    attempt(() => statSync(path).isFile() && readStart(path, SCRIPT_BYTES)),
  );
  return [command, ...Object.values(files), ...scripts].some((text) =>
    `${text}`.includes('PYTHONUNBUFFERED='),
  );
}
