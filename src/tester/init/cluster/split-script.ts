/** Gives each server that a start script has started its own host. They still find each other on `localhost`. */

import { posix } from 'node:path';
import { attempt } from '../../../base/lib/attempt.ts';
import { isWithin } from '../../../base/os/is-within.ts';
import { quoteWord, splitCommand } from '../../../systems/process/command-words.ts';
import { tryFindProgram } from '../../../systems/process/find-program.ts';
import { type Application, createDraft, type Draft, toServiceName } from '../draft.ts';
import type { Folder } from '../folder.ts';
import { joinWords, toCommand } from '../shell-line.ts';
import { listReferences } from '../variables.ts';
import { CLIENT, LAUNCH } from './readme.ts';
import { findScriptSecrets, type ScriptSecrets } from './script-secrets.ts';
import { JOIN_WORD, type StartScript } from './start-scripts.ts';
import type { WatchedProcess, WatchedScript } from './watch-script.ts';

/** Shorter pauses between nodes are not the script's intention. */
const PAUSE_MS = 500;

/** Returns undefined unless several servers have started. */
export function splitScript(script: StartScript, watched: WatchedScript, project: Folder): Draft | undefined {
  const processes = watched.processes.map((process) =>
    restoreProgram(restoreTitle(process, watched), watched),
  );
  if (processes.length < 2) return undefined;
  const secrets = findScriptSecrets(script, watched, project);
  const programs = processes.map(nameProgram);
  const firstMs = Math.min(...processes.map(({ seenAtMs }) => seenAtMs));
  const applications = processes.map((process, index): Application => {
    const program = programs[index] ?? '';
    const count = (names: readonly string[]): number => names.filter((name) => name === program).length;
    const command = toHostCommand(process.words.map(secrets.hide), process.cwd, watched);
    const { prepare, files = {} } = toFiles(process, script, { ...watched, processes }, secrets);
    return {
      name: count(programs) > 1 ? `${program}${count(programs.slice(0, index + 1))}` : program,
      comments: process.ports.length > 1 ? [`It listens on ${process.ports.join(', ')}.`] : [],
      command,
      prepare,
      files,
      port: process.ports.find((port) => `${port}` === process.env.get('PORT')) ?? process.ports[0],
      start: Math.round((process.seenAtMs - firstMs) / PAUSE_MS) * PAUSE_MS || undefined,
      ...toVariables(process, watched, secrets, [command, ...Object.values(files)]),
      isOwn: true,
      cwd: '.',
      aliases: [],
      after: [],
      drivers: [],
      missingSteps: [],
    };
  });
  const launched = watched.commands
    .filter(({ line }) => LAUNCH.test(line) && !CLIENT.test(line) && !/^\S+ -[ce] /.test(line))
    .map(({ line, cwd }) => ({ cwd, words: toWords(line).map(secrets.hide) }));
  const isServer = launched.map((one) => programs.includes(nameProgram(one)));
  const leftOut = launched.filter((_, at) => !isServer[at] && isServer.slice(0, at).includes(true));
  const comments = [
    `From ${script.origin}. Each server has its own host, and a port of localhost leads to the host that has it.`,
    ...[...new Set(leftOut.map(nameProgram))].map(
      (name) =>
        `${name} is left out, since it does not listen. If it joins the nodes, add it as a client with setup: true.`,
    ),
    ...(secrets.hasStandIns
      ? ['Secrets are replaced by stand-ins such as aaa...; if a real one is needed, put it into .env.']
      : []),
  ];
  const requests = findJoin(processes, watched, secrets);
  const join =
    requests === undefined
      ? undefined
      : { script: requests, envFiles: listFilesOf(listReferences(requests), secrets) };
  const laterSteps = join
    ? []
    : [...new Set(leftOut.map(({ words, cwd }) => toHostCommand(words, cwd, watched)))];
  return { ...createDraft(), comments, applications, isCluster: true, join, laterSteps };
}

function toWords(line: string): readonly string[] {
  return attempt(() => splitCommand(line)) ?? [];
}

/** A server such as Redis writes a title over its arguments. The trace has the command with its port. */
function restoreTitle(process: WatchedProcess, { commands }: WatchedScript): WatchedProcess {
  const [title = '', ...rest] = process.words;
  if (!title.includes(' ') || rest.some((word) => word !== '')) return process;
  const traced = commands.find(
    ({ line, cwd }) =>
      line.startsWith(`${title.split(' ')[0]} `) && `${cwd} ${line}`.includes(`${process.ports[0]}`),
  );
  return traced
    ? { ...process, cwd: traced.cwd, words: toWords(traced.line.replace(' --daemonize yes', '')) }
    : process;
}

/**
 * A launcher may give a program of the project a name by which no shell would find it. A program that PATH finds outside
 * the system's folders, such as the Node of a version manager, is started by a path that only this machine has.
 */
function restoreProgram(process: WatchedProcess, { root, commands }: WatchedScript): WatchedProcess {
  const [name = '', ...rest] = process.words;
  const shortName = posix.basename(name);
  if (name === tryFindProgram(shortName) && !commands.some(({ line }) => line.includes(name)))
    return { ...process, words: [shortName, ...rest] };
  const isOwn = process.executable !== '' && isWithin(process.executable, root);
  return isOwn && !name.includes('/') ? { ...process, words: [process.executable, ...rest] } : process;
}

/** Returns `store` for `bin/store`, `python3 -u store.py` and `java -cp classes example.Store`. */
function nameProgram({ words }: Pick<WatchedProcess, 'words'>): string {
  const program = words.find(
    (word, index) =>
      !/^-|(^|\/)(java|python[\d.]*|node|ruby|dotnet)$/.test(word) &&
      !/^-(cp|classpath)$/.test(words[index - 1] ?? ''),
  );
  const isNode = /(^|\/)node$/.test(words[0] ?? '') && !/\.[cm]?[jt]s$/.test(program ?? '');
  const name = posix
    .basename(isNode ? '' : (program ?? ''))
    .replace(/\.(py|[cm]?[jt]s|rb|jar|dll|out)$/, '')
    .replace(/-\d.*|\d+$/, '');
  return toServiceName(name.split('.').at(-1) || 'node');
}

/** Rewrites the absolute paths of the project for a program that runs in `cwd`. */
function toRelative(text: string, cwd: string, { root }: WatchedScript): string {
  return text.replace(/(?<=^|[=:,])\/[^\s:,]*/g, (path) =>
    isWithin(path, root) && isWithin(cwd, root)
      ? `./${posix.relative(cwd, path)}`.replace(/^\.\/\.\./, '..')
      : path,
  );
}

function toHostCommand(words: readonly string[], cwd: string, watched: WatchedScript): string {
  // The path of an interpreter is that of this machine.
  const local = words.map((word) =>
    toRelative(word, cwd, watched).replace(/^\/.*\/bin\/(java|python3?|node|ruby)$/, '$1'),
  );
  if (cwd === watched.root) return joinWords(local);
  return toCommand(`cd ${quoteWord(toRelative(cwd, watched.root, watched))} && exec ${joinWords(local)}`);
}

/**
 * What the script has taken from a `.env` file stays there.
 * @param texts the node's other fields that may refer to such a file
 */
function toVariables(
  { env, cwd }: WatchedProcess,
  watched: WatchedScript,
  secrets: ScriptSecrets,
  texts: readonly string[],
): Pick<Application, 'env' | 'envFiles' | 'inherited'> {
  const { variables, hide } = secrets;
  const own = new Map(
    [...env]
      .filter(([name, value]) => variables.get(name)?.value !== value)
      .map(([name, value]) => [name, toRelative(hide(value), cwd, watched)]),
  );
  const used = [
    ...[...env.keys()].filter((name) => !own.has(name)),
    ...[...texts, ...own.values()].flatMap(listReferences),
  ];
  return { env: own, envFiles: listFilesOf(used, secrets), inherited: variables };
}

function listFilesOf(names: readonly string[], { variables }: ScriptSecrets): string[] {
  return [...new Set(names.flatMap((name) => variables.get(name)?.file ?? []))];
}

/** A host gets the folders and files that the script has made, except those that only other nodes name. */
function toFiles(
  process: WatchedProcess,
  { text }: StartScript,
  watched: WatchedScript,
  { hide }: ScriptSecrets,
): Pick<Application, 'prepare' | 'files'> {
  const { root, commands, processes } = watched;
  const isNamedBy = ({ words, env, cwd }: WatchedProcess, path: string): boolean =>
    ['.', ...words, ...env.values()].some((word) =>
      isWithin(posix.resolve(cwd, word.replace(/^-[\w.-]+=/, '')), path),
    );
  const isNeeded = (path: string): boolean =>
    isNamedBy(process, path) || !processes.some((other) => isNamedBy(other, path));
  const made = commands
    .filter(({ line }) => line.startsWith('mkdir '))
    .flatMap(({ cwd, line }) =>
      toWords(line)
        .slice(1)
        .filter((word) => !word.startsWith('-'))
        .map((word) => posix.resolve(cwd, word)),
    );
  // Other new files hold the state or the output of a node.
  const written = [...text.matchAll(/\b(?:cat|echo|printf|sed|envsubst|jq)\b.*>.*|\b(?:cp|tee) .*/g)].join(
    '\n',
  );
  const files = [...watched.files].filter(
    ([path]) =>
      isNeeded(path) &&
      (written.includes(posix.basename(path)) ||
        (isNamedBy(process, path) &&
          (written.includes(posix.extname(path)) || /conf|cfg|\.(ya?ml|toml|ini|properties)$/.test(path)))),
  );
  const outside = files.filter(([path]) => !isWithin(path, root));
  const folders = new Set([...made.filter(isNeeded), ...outside.map(([path]) => posix.dirname(path))]);
  const toLocal = (path: string): string =>
    isWithin(path, root) ? posix.relative(root, path) : `.configs${path}`;
  const steps = [
    joinWords(['mkdir', '-p', ...[...folders].map((path) => toRelative(path, root, watched))]),
    ...outside.map(([path]) => joinWords(['cp', toLocal(path), path])),
  ];
  return {
    prepare: folders.size === 0 ? undefined : toCommand(steps.join(' && ')),
    files: Object.fromEntries(files.map(([path, content]) => [toLocal(path), hide(content)])),
  };
}

/** Returns a script with the requests that make the nodes a cluster. The first node may have to elect itself before. */
function findJoin(
  processes: readonly WatchedProcess[],
  watched: WatchedScript,
  { hide }: ScriptSecrets,
): string | undefined {
  const servers = processes.map(({ words }) => joinWords(words));
  const requests = watched.commands.flatMap(({ cwd, line }) => {
    const words = toWords(line);
    const isRequest =
      /^(curl|wget|grpcurl) /.test(line) ||
      (CLIENT.test(line) && /^([\w.-]*\/|\S*(cli|ctl) |java |python|node )/.test(line));
    return isRequest && JOIN_WORD.test(line) && !servers.includes(joinWords(words))
      ? [toHostCommand(words.map(hide), cwd, watched)]
      : [];
  });
  return requests.length === 0
    ? undefined
    : [...new Set(requests)].map((line, index) => `sleep ${index === 0 ? 5 : 1}\n${line}\n`).join('');
}
