/** Decides how a program of the project is started: as its container does, as its Procfile says, or as usual. */
import type { ServerName } from '../plan/services.ts';
import { useImageProgram } from './built-programs.ts';
import { type Container, translatePaths } from './container.ts';
import type { Application } from './draft.ts';
import type { Folder } from './folder.ts';
import { readWithoutSecrets } from './origin-rule.ts';
import { isInstalled, toCommand, unwrapShell } from './shell-line.ts';
import { readGoStack } from './stacks/go.ts';
import { readNodeStack } from './stacks/node.ts';
import { readPythonStack } from './stacks/python.ts';
import { readRubyStack } from './stacks/ruby.ts';
import type { ReadStack, Stack } from './stacks/stack.ts';
import type { Variables } from './variables.ts';

/** Node is last, since projects in other languages often have a package.json for their assets. */
const STACK_READERS: readonly ReadStack[] = [readRubyStack, readPythonStack, readGoStack, readNodeStack];

/** @param image the image in which it runs, whose name decides between several languages */
export function readStack(folder: Folder, image = ''): Stack | undefined {
  const stacks = [...(/^node\b/.test(image) ? [readNodeStack] : []), ...STACK_READERS].flatMap(
    (read) => read(folder) ?? [],
  );
  return stacks.find(({ start }) => start !== undefined) ?? stacks[0];
}

export interface ApplicationSource {
  readonly name: string;
  readonly folder: Folder;
  readonly container: Container;
  /** The file that describes `container`. */
  readonly origin: string;
  readonly envFiles: readonly string[];
  readonly inherited: Variables;
  readonly healthCheck?: string | undefined;
}

const DRIVERS: Readonly<Record<ServerName | 'sqlite', RegExp>> = {
  postgres: /(?<![\w-])(pg|pg-promise|postgres|postgresql|psycopg2?|asyncpg|lib\/pq|pgx)\b/,
  mysql: /\b(mysql2?|mariadb|mysqlclient|pymysql|aiomysql)\b/,
  mongodb: /\b(mongoose|mongodb|pymongo|motor|mongoengine|mongoid|mongo-driver)\b/,
  redis: /\b(redis|ioredis|bullmq|bull|sidekiq)\b/,
  sqlite: /sqlite/,
};

/** Programs that only wait or pass signals on. `after` and the simulator do that. */
const WRAPPER =
  /^(exec |(\S*\/)?(tini|dumb-init)( -\w+)*( --)? |((ba)?sh )?\S*wait-?for\S* [^&;]*?(--|&&) |dockerize( -\S+ \S+)* |\S*\/wait && )+/;
/** Development servers of front ends. */
const FRONT_END = /\b(react-scripts|vite|ng serve|vue-cli-service|webpack-dev-server|webpack serve|parcel)\b/;
/** These compile the whole project at each start, which can exceed the usual limits. */
const COMPILER = /ts-node|babel-node/;
const COMPILER_LIMITS = { cpuSeconds: 120, memoryMb: 2048 };
export const NO_COMMAND = 'TODO';
export const MIGRATES = /\b(migrat|db:prepare|db:push|db push|db upgrade|alembic upgrade)/;

/** Returns the application, or the reason why there is none. */
export function readApplication(source: ApplicationSource): Application | string {
  const { name, folder, container, envFiles, inherited } = source;
  const stack = readStack(folder, container.image);
  const procfile = readProcfile(folder);
  const [origin = source.origin, original] =
    [
      [source.origin, `${container.entrypoint} ${container.command}`.trim()],
      ['Procfile', procfile.get('web')],
      [stack?.mark, stack?.start],
    ].find(([, line]) => line) ?? [];
  const drivers = Object.entries(DRIVERS).flatMap(([kind, pattern]) =>
    pattern.test(stack?.dependencies ?? '') ? [kind as keyof typeof DRIVERS] : [],
  );
  const env = new Map(container.env);
  // The loaders of many frameworks expand these, unless the variable is set already.
  for (const [key, { literal, shown }] of inherited)
    if (literal?.includes('${') && !env.has(key)) env.set(key, shown);
  const fields = {
    name,
    aliases: [],
    after: [],
    isOwn: true,
    cwd: folder.path,
    env,
    envFiles,
    inherited,
    drivers,
  };
  if (original === undefined) {
    const hasCode = container.mounts.some((mount) => mount.source.hasFolder('.'));
    if (drivers.length === 0 && !hasCode)
      return 'no command was found that starts it; add it with { command, port }';
    const comments = [`No command was found that starts it: write one in place of ${NO_COMMAND}.`];
    return { ...fields, comments, command: NO_COMMAND, port: container.port, missingSteps: [] };
  }
  const adapt = (
    text: string,
    assign = (line: string): string => line,
  ): { readonly line: string; readonly command: string; readonly missingSteps: readonly string[] } => {
    const { shell, line: inner } = unwrapShell(text.replace(WRAPPER, ''));
    const built = useImageProgram(
      translatePaths(inner.replace(WRAPPER, ''), container, folder),
      container,
      folder,
    );
    const local = addInterpreter(built.line, folder);
    const line = assign(stack?.adapt(assign(local)) ?? local);
    return { line, command: toCommand(line, shell), missingSteps: built.missingSteps };
  };
  const { line, command, missingSteps } = adapt(original, (text) => moveAssignments(text, env));
  const expanded = stack?.expand?.(line) ?? line;
  if (FRONT_END.test(expanded)) return 'it serves a front end, and a client can call the back end itself';
  const scripts = readScripts(expanded, folder);
  const migration = procfile.get('release') ?? stack?.migration;
  const migrates = MIGRATES.test(`${expanded}\n${scripts}`);
  const migrate = migration === undefined || migrates ? undefined : adapt(migration);
  const isChanged = origin !== stack?.mark && original.length <= 60 && !command.endsWith(original);
  return {
    ...fields,
    comments: [
      isChanged ? `From ${origin}, in place of: ${original}` : `From ${origin}.`,
      ...(/:\d/.test(container.image)
        ? [`This machine's programs stand in for those of ${container.image}.`]
        : []),
    ],
    command,
    port: findPortInCommand(expanded) ?? container.port,
    ready: source.healthCheck === undefined ? undefined : toReadyCheck(source.healthCheck, container, folder),
    migration: migrate?.command,
    migrates,
    seed:
      stack?.seed === undefined || /seed/.test(`${expanded} ${stack.expand?.(migration ?? '')} ${scripts}`)
        ? undefined
        : adapt(stack.seed).command,
    limits: COMPILER.test(`${expanded} ${stack?.expand?.(`${migration ?? ''}\n${scripts}`)}`)
      ? COMPILER_LIMITS
      : undefined,
    apiTests: stack?.apiTests,
    missingSteps: [
      ...missingSteps,
      ...listMissingTools(`${line}\n${scripts}`),
      ...(stack?.listMissingSteps(`${line}\n${scripts}`, migrate?.line) ?? []),
    ],
  };
}

/** Returns the commands of a Procfile by their process types. */
export function readProcfile(folder: Folder): ReadonlyMap<string, string> {
  const entries = readWithoutSecrets(folder, 'Procfile').matchAll(/^([\w-]+):[ \t]*(\S.*?)\s*$/gm);
  return new Map([...entries].map(([, type = '', line = '']) => [type, line]));
}

/** An image often makes a script executable that is not so in the project. */
function addInterpreter(line: string, folder: Folder): string {
  const [program = ''] = line.split(' ');
  if (!program.includes('/') || program.startsWith('/') || folder.isExecutable(program)) return line;
  const interpreter = /^#!.*?(\w+)\s*$/m.exec(folder.peek(program))?.[1];
  return interpreter === undefined ? line : `${interpreter} ${line}`;
}

/** Moves `A=1` from the start of a line to `env`, so that the line needs no shell. */
function moveAssignments(line: string, env: Map<string, string>): string {
  const [, name, value = '', rest = ''] = /^(\w+)=([\w.:/*-]*) ([^&;|]*)$/.exec(line) ?? [];
  if (name === undefined) return line;
  env.set(name, value);
  return moveAssignments(rest, env);
}

function toReadyCheck(line: string, container: Container, folder: Folder): Application['ready'] {
  const url = /\b(?:curl|wget)\b.*?(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::\$?\{?\w+\}?)?(\/[^\s'"]*)?/.exec(
    line,
  );
  return url === null
    ? { command: toCommand(translatePaths(line, container, folder)) }
    : { path: url[1] ?? '/' };
}

function findPortInCommand(line: string): number | undefined {
  const digits =
    /(?:--port[ =]| -p ?|\bPORT=|(?:0\.0\.0\.0|127\.0\.0\.1|[ =]|\[::\]):|runserver (?:--\S+ )*)(?!5432|3306|6379|27017)(\d{2,5})(?![.\d])/.exec(
      line,
    );
  return Number(digits?.[1]) || undefined;
}

/** The script of an image often waits for its database with netcat, and without it would wait forever. */
function listMissingTools(lines: string): readonly string[] {
  return /\bnc -/.test(lines) && !isInstalled('nc') ? ['sudo apt install netcat-openbsd'] : [];
}

/** Returns the lines of the shell scripts that a line runs, without comments and messages. */
function readScripts(line: string, folder: Folder): string {
  const scripts = (line.match(/\S+\.sh\b/g) ?? []).map((file) => folder.peek(file));
  return scripts.join('\n').replace(/^\s*(#|echo ).*/gm, '');
}
