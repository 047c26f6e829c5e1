/**
 * Keeps what a start script has passed to its nodes in confidence out of the scenario. A value is judged by its origin:
 * it is hidden if a private file has it and the project's sources do not, or if it looks random and has no known origin.
 * The script does not get the user's environment, so nothing can come from there.
 */
import { posix } from 'node:path';
import { listSkippedLines } from '../../../base/lib/env-file.ts';
import { MIN_SECRET_LENGTH } from '../../../base/os/masker.ts';
import { hideSecret, SECRET_NAME } from '../../services/load/hide-secret.ts';
import { listSecretParts } from '../../services/load/list-secrets.ts';
import type { Folder } from '../folder.ts';
import { isIgnored } from '../ignored-files.ts';
import { createReplacer, createStandIns, listLabelled, listRandomWords } from '../stand-ins.ts';
import { readEnvFiles, type Variables } from '../variables.ts';
import { readReadme } from './readme.ts';
import type { StartScript } from './start-scripts.ts';
import type { WatchedScript } from './watch-script.ts';

export interface ScriptSecrets {
  /** Those of the project's files of variables that the script may have read. */
  readonly variables: Variables;
  readonly hasStandIns: boolean;
  /** Replaces each secret by a reference to its variable, or else by a stand-in. */
  hide(text: string): string;
}

const ENV_FILE = /(^|\/)\.env(\.\w+)?$|\.env$/;
const SOURCE_FILE = /\.(sh|bash|py|[cm]?[jt]s|go|rs|java|kt|scala|rb|exs?|cs|[ch](pp)?|cc)$/;
/** Shorter values also occur by chance. */
const MIN_PASSWORD_LENGTH = 6;
const MAX_SOURCE_FILES = 2000;
/** The value of a variable, or of a line of configuration. */
const ASSIGNMENT = /([\w.-]+)["']?(?: *= *|: +|(?<="):)(?:"([^"\n]*)"|'([^'\n]*)'|(\S+))/g;
/** A URL or a list, whose items are judged one by one. */
const COMPOUND = /:\/\/|:\d+(?:,|$)/;

export function findScriptSecrets(
  script: StartScript,
  watched: WatchedScript,
  project: Folder,
): ScriptSecrets {
  const { processes, commands, files, output } = watched;
  const { envFiles, privateText, publicText } = readOrigins(script, watched, project);
  const lines = commands.map(({ line }) => line);
  const folders = lines.filter((line) => line.startsWith('mkdir ')).join('\n');
  const isPath = (value: string): boolean =>
    project.hasFile(value) || project.hasFolder(value) || folders.includes(value);
  const knownWords = new Set(listWords(`${publicText} ${script.text} localhost http https`));
  const isPlain = (name: string, value: string): boolean =>
    value.length < MIN_SECRET_LENGTH ||
    hideSecret(name, value) === value ||
    isPath(value) ||
    listWords(value).every((word) => knownWords.has(word));

  const variables = readEnvFiles(project, envFiles);
  const references = [...variables]
    .filter(
      ([name, { value }]) =>
        listSecretParts(name, value).length > 0 ||
        !isPlain(name, value) ||
        (SECRET_NAME.test(name) && value.length >= MIN_PASSWORD_LENGTH),
    )
    .map(([name, { value }]) => [value, `\${envFile.${name}}`] as const);
  const refer = createReplacer(new Map(references));

  const settings = processes.flatMap(({ words, env }) => [
    ...env,
    ...words.slice(1).map((word, index) => {
      const [, name = words[index] ?? '', value = word] = /^(-[\w.-]+)=?(.*)/s.exec(word) ?? [];
      return [name.replaceAll('-', '_'), value] as const;
    }),
  ]);
  const text = refer(
    [...settings.map(([name, value]) => `${name}="${value}"`), ...lines, ...files.values(), output].join(
      '\n',
    ),
  );
  const assigned = [...privateText.matchAll(ASSIGNMENT)].map(
    ([, name = '', ...values]) => [name, values.join('')] as const,
  );
  const fromPrivate = [...settings, ...assigned].flatMap(([name, value]) => {
    if (!privateText.includes(value) || isPlain(name, value) || /^-[\w-]+[ =]/.test(value)) return [];
    return COMPOUND.test(value) ? (/:\/\/[^\s/:@]*:([^\s/]+)@/.exec(value)?.[1] ?? []) : value;
  });
  // The README's requests need the examples that it shows.
  const readme = readReadme(project);
  const hidden = [
    ...listLabelled(text),
    ...fromPrivate.filter((value) => text.includes(value)),
    ...listRandomWords(text).filter((word) => !publicText.includes(word)),
  ].filter((value) => !readme.includes(value) && !isPath(value));
  const standIn = createStandIns(hidden);
  return { variables, hasStandIns: hidden.length > 0, hide: (shown) => standIn(refer(shown)) };
}

/** Small and round numbers, and units such as `ms`, tell nothing. */
function listWords(text: string): readonly string[] {
  return (text.toLowerCase().match(/\p{L}{3,}|\d{6,}|(?:[a-z]{1,2}[\d!#$%&*]+[-_]?){3,}/gu) ?? []).filter(
    (word) => !word.endsWith('000'),
  );
}

/** A file that the script names is private if Git ignores it, if it is sourced, or if it holds variables or a single word. */
function readOrigins(
  script: StartScript,
  { root, commands }: WatchedScript,
  project: Folder,
): { readonly envFiles: readonly string[]; readonly privateText: string; readonly publicText: string } {
  const listFiles = (lines: WatchedScript['commands']): readonly string[] => {
    const paths = lines.flatMap(({ cwd, line }) =>
      line.split(/[\s'"()<=;]+/).map((word) => posix.relative(root, posix.resolve(cwd, word))),
    );
    return [...new Set(paths)].filter((path) => path !== script.origin && project.hasFile(path));
  };
  // The trace shows no redirections, and nothing of a script in another language.
  const named = listFiles([
    { cwd: root, line: '.env' },
    ...commands,
    { cwd: root, line: project.peek(script.origin) },
  ]);
  const sourced = listFiles(commands.filter(({ line }) => /^(\.|source) /.test(line)));
  const isKey = (path: string): boolean => /^\S+\s*$/.test(project.peek(path));
  const isPrivate = (path: string): boolean =>
    sourced.includes(path) || ENV_FILE.test(path) || isIgnored(project, path);
  const holdsVariables = (text: string): boolean =>
    listSkippedLines(text).length === 0 && !/[$`(;]|=.* \w+=/.test(text);
  const sources = project.listSources(3).filter((path) => SOURCE_FILE.test(path) && !isPrivate(path));
  return {
    envFiles: named.filter(
      (path) => ENV_FILE.test(path) || (sourced.includes(path) && holdsVariables(project.peek(path))),
    ),
    privateText: named
      .filter((path) => isPrivate(path) || isKey(path))
      .map(
        (path) =>
          (isKey(path) && !sourced.includes(path) && !ENV_FILE.test(path) ? 'content=' : '') +
          project.peek(path),
      )
      .filter((text) => !text.includes('\0'))
      .join('\n'),
    publicText: sources
      .slice(0, MAX_SOURCE_FILES)
      .map((path) => project.peek(path))
      .join('\n'),
  };
}
