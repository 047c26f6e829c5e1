/** Finds the files of the programs that a scenario runs, which a worker on another machine must have too. */
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { isWithin } from '../../base/os/is-within.ts';
import type { ParsedTestcase } from '../../runner/open/parse/testcase.ts';
import type { FileHash, TestcaseText } from '../../runner/open/testcase.ts';
import { hashFiles } from '../../runner/search/queue/queued-testcases.ts';
import { tryFindProgram } from '../../systems/process/find-program.ts';
import { listCommands } from '../plan/actions.ts';
import type { ProcessPlan } from '../plan/services.ts';
import { listServiceSources } from '../services/load/load.ts';
import { findRedis } from '../services/servers/redis.ts';

const GIT = 'Git commit, or a change to a tracked file,';
/** These run the store's code, and their versions may differ. */
const RUNTIME =
  /^(?:node|np[mx]|pnpm|yarn|(?:ba|da)?sh|env|sleep|python|ruby|bundle|php|java|dotnet)[-.\d]*$/;
/** What a program loads from beside itself, or from a class path. */
const CODE_FILE = /\.(?:[cm]?js|py|rb|php|dll|so|class|jar)$/;
const JVM_FILE = /\.(?:class|jar)$/;

export function hashPrograms(
  { services, command }: ParsedTestcase,
  { file, program = '' }: TestcaseText,
): readonly FileHash[] {
  const folder = resolve(dirname(file));
  if (services === undefined) return hashFiles(listNamedFiles(command ?? '', folder));
  const planFiles = services.flatMap((plan) => listFilesOfPlan(plan, folder));
  const state = askGit('rev-parse') + askGit('diff-index', '--patch', '--full-index');
  return [...hashFiles([file, ...listServiceSources(program), ...planFiles]), [GIT, hash('sha256', state)]];
}

function listFilesOfPlan(plan: ProcessPlan, folder: string): readonly string[] {
  if (plan.use === 'workload')
    return plan.cli ? listNamedFiles(JSON.stringify(plan.cli), resolve(folder, plan.cli.cwd ?? '.')) : [];
  if (plan.use === 'redis') return [findRedis() ?? []].flat();
  if (plan.command === undefined) return [];
  const { command, prepare, ready, state, actions = {}, mounts = {}, cwd = '.' } = plan;
  const lines = [
    command,
    prepare,
    ready && 'command' in ready && ready.command,
    state,
    ...Object.values(actions).flatMap(listCommands),
  ];
  const programs =
    plan.role === undefined ? [...command.matchAll(/(?:^|\bexec |&& )([\w.-]+)(?=[\s'"]|$)/g)] : [];
  return [
    ...programs.flatMap(([, name = '']) => (RUNTIME.test(name) ? [] : (tryFindProgram(name) ?? []))),
    ...listNamedFiles(lines.filter(Boolean).join(' '), resolve(folder, cwd.includes('${') ? '.' : cwd)),
    ...listNamedFiles(Object.values(mounts).join(' '), folder),
  ];
}

/** Lists the files that the words of commands name, and the code that lies in a named folder or beside a named script. */
function listNamedFiles(commands: string, folder: string): readonly string[] {
  const words = commands.replaceAll(/\$\{[^}]*\}/g, '*').split(/[\s'"=:,;&|<>()\\]+/);
  // A placeholder that stands alone, as in `${peers}`, names no file.
  return [...new Set(words)]
    .filter((word) => /[^*/]/.test(word))
    .flatMap((word) =>
      expandStars(resolve(folder, word)).flatMap((path) => {
        const status = attempt(() => statSync(path));
        const home = status?.isDirectory() ? path : CODE_FILE.test(path) && dirname(path);
        // The scenario's own folder holds much that no command loads.
        const code =
          home && isWithin(home, resolve())
            ? listFiles(home, isWithin(folder, home) ? JVM_FILE : CODE_FILE)
            : [];
        const isOwn =
          status?.isFile() && !RUNTIME.test(basename(path)) && !/^\/(?:proc|sys|etc|run|dev)\//.test(path);
        return [...(isOwn ? [path] : []), ...code];
      }),
    );
}

/** A star in the name of a file stands for any text. */
function expandStars(path: string): readonly string[] {
  const [start = '', ...rest] = basename(path).split('*');
  if (rest.length === 0) return [path];
  const names = attempt(() => readdirSync(dirname(path))) ?? [];
  return names
    .filter((name) => name.startsWith(start) && name.endsWith(rest.at(-1) ?? ''))
    .map((name) => join(dirname(path), name));
}

function listFiles(folder: string, pattern: RegExp): readonly string[] {
  return (attempt(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return /^\.|^node_modules$/.test(entry.name) ? [] : listFiles(path, pattern);
    return pattern.test(entry.name) ? [path] : [];
  });
}

function askGit(...words: readonly string[]): string {
  const { status, stdout } = spawnSync('git', [...words, 'HEAD'], {
    maxBuffer: Infinity,
    encoding: 'latin1',
  });
  return status === 0 ? stdout : '';
}
