/**
 * Keeps what a start script has passed to its nodes in confidence out of the scenario.
 * The script does not get the user's environment, so nothing can come from there.
 */
import { posix } from 'node:path';
import { listSkippedLines } from '../../services/load/env-file.ts';
import { SECRET_NAME } from '../../services/load/hide-secret.ts';
import { listSecretParts } from '../../services/load/list-secrets.ts';
import type { Folder } from '../folder.ts';
import { isIgnored } from '../ignored-files.ts';
import { createOriginRule, listSettings, MIN_PASSWORD_LENGTH } from '../origin-rule.ts';
import { createReplacer, createStandIns } from '../stand-ins.ts';
import { readEnvFiles, type Variables } from '../variables.ts';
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

export function findScriptSecrets(
  script: StartScript,
  watched: WatchedScript,
  project: Folder,
): ScriptSecrets {
  const { processes, commands, files, output } = watched;
  const { envFiles, privateText, isPrivate } = readOrigins(script, watched, project);
  const lines = commands.map(({ line }) => line);
  const folders = lines.filter((line) => line.startsWith('mkdir ')).join('\n');
  const known = isPrivate(script.origin) ? '' : script.text;
  const { isPlain, listSecrets } = createOriginRule(project, { isPrivate, known, folders });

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
  const fromPrivate = settings.filter(([, value]) => privateText.includes(value));
  const hidden = listSecrets(text, [...fromPrivate, ...listSettings(privateText)]);
  const standIn = createStandIns(hidden);
  return { variables, hasStandIns: hidden.length > 0, hide: (shown) => standIn(refer(shown)) };
}

/** A file that the script names is private if Git ignores it, if it is sourced, or if it holds variables or a single word. */
function readOrigins(
  script: StartScript,
  { root, commands }: WatchedScript,
  project: Folder,
): { readonly envFiles: readonly string[]; readonly privateText: string; isPrivate(path: string): boolean } {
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
  return {
    envFiles: named.filter(
      (path) => ENV_FILE.test(path) || (sourced.includes(path) && holdsVariables(project.peek(path))),
    ),
    privateText: [...named, script.origin]
      .filter((path) => isPrivate(path) || isKey(path))
      .map(
        (path) =>
          (isKey(path) && !sourced.includes(path) && !ENV_FILE.test(path) ? 'content=' : '') +
          project.peek(path),
      )
      .filter((text) => !text.includes('\0'))
      .join('\n'),
    isPrivate,
  };
}
