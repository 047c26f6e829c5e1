/** Keeps what a start script has passed to its nodes in confidence out of the scenario. */
import { posix } from 'node:path';
import { isWithin } from '../../native/project.ts';
import { listSecretParts } from '../../services/load/list-secrets.ts';
import type { Folder } from '../folder.ts';
import { readEnvFiles, type Variables } from '../variables.ts';
import { readReadme } from './readme.ts';
import type { WatchedScript } from './watch-script.ts';

export interface ScriptSecrets {
  /** Those of the project's `.env` files that the script may have read. */
  readonly variables: Variables;
  /** The names of the secrets that no such file has. */
  readonly madeUp: readonly string[];
  /** Replaces each secret by a reference to its variable, or else by a stand-in. */
  hide(text: string): string;
}

const NAME = /(?:pass(?:word|wd)?|secret|token|bearer|(?:api|access|secret|private|encryption)[-_]?key)/;
/** A variable, an option, a header or a line of configuration. */
const SETTING = new RegExp(
  String.raw`(${NAME.source})["']?(?: *[=:] *| +)(?:"([^"\n]+)"|'([^'\n]+)'|([^\s"'-][^\s"',&]*))`,
  'gi',
);
const ENV_FILE = /(^|\/)\.env(\.\w+)?$|\.env$/;
/** Shorter values also occur by chance. */
const MIN_LENGTH = 6;

export function findScriptSecrets(watched: WatchedScript, project: Folder): ScriptSecrets {
  const variables = readEnvFiles(project, listEnvFiles(watched, project));
  const replacements = new Map<string, string>();
  for (const [name, { value }] of variables)
    if (
      listSecretParts(name, value).length > 0 ||
      (NAME.test(name.toLowerCase()) && value.length >= MIN_LENGTH)
    )
      replacements.set(value, `\${envFile.${name}}`);
  // The README's requests need the examples that it shows.
  const known = [readReadme(project), ...replacements.keys()].join('\n');
  const others = listSettings(watched).filter(
    ({ name, value }) =>
      listSecretParts(name, value).length > 0 &&
      !known.includes(value) &&
      !/^\.{0,2}\/[\w./-]+$/.test(value) &&
      !project.hasFile(value),
  );
  // A key keeps its length, and stays valid as hex or base64.
  for (const { value } of others) replacements.set(value, value.replace(/[^=]/g, 'a'));
  const longestFirst = [...replacements].sort(([a], [b]) => b.length - a.length);
  return {
    variables,
    madeUp: [...new Set(others.map(({ name }) => name.toLowerCase()))],
    hide: (text) => longestFirst.reduce((rest, [value, shown]) => rest.replaceAll(value, () => shown), text),
  };
}

function listEnvFiles({ root, commands }: WatchedScript, project: Folder): readonly string[] {
  const named = commands
    .flatMap(({ cwd, line }) => line.split(' ').map((word) => posix.resolve(cwd, word)))
    .filter((path) => ENV_FILE.test(path) && isWithin(path, root))
    .map((path) => posix.relative(root, path));
  return [...new Set(['.env', ...named])].filter((path) => project.hasFile(path));
}

function listSettings({
  processes,
  commands,
  files,
}: WatchedScript): readonly { readonly name: string; readonly value: string }[] {
  const texts = [
    ...processes.flatMap(({ words, env }) => [
      words.join(' '),
      ...[...env].map(([name, value]) => `${name}="${value}"`),
    ]),
    ...commands.map(({ line }) => line),
    ...files.values(),
  ];
  return [...texts.join('\n').matchAll(SETTING)].map(([, name = '', ...values]) => ({
    name,
    value: values.join(''),
  }));
}
