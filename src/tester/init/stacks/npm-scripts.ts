/** Rewrites calls of the scripts in a package.json, so that they neither build nor watch, and otherwise do what they did. */
import type { Folder } from '../folder.ts';
import { readEcosystem } from './pm2.ts';
import type { Stack } from './stack.ts';

interface ScriptCall {
  readonly call: string;
  readonly name: string;
  /** The words after the name. */
  readonly rest: string;
  /** False after `exec` or a variable, where only one command can take its place. */
  readonly isWholeStep: boolean;
}

/** `npm start`, `yarn dev`, `pnpm run x`. */
const SCRIPT_CALL = /\b(?:npm|yarn|pnpm|bun)(?: run(?:-script)?)? (?!-)([\w:.-]+)/g;
const CALL_WITH_ARGUMENTS = new RegExp(`${SCRIPT_CALL.source}((?: +(?!\\d[<>])[^\\s&;|<>'"()]+)*)`, 'g');
/** Programs that watch files, compile, or put the application into the background. */
const SUPERVISOR =
  /\b(nodemon|ts-node-dev|tsnd|node-dev|pm2(-\w+)?|forever|tsx watch|nest start|next dev|tsc|(npm|yarn|pnpm)( run)? build)(?![\w:-])|--watch\b/;
export const START_SCRIPTS = [
  'start:prod',
  'start',
  'start:production',
  'prod',
  'serve',
  'server',
  'start:dev',
  'dev',
];
/** Removes the output of an earlier build. */
const CLEAN_STEP = /^(npx )?(rimraf|del-cli|(shx )?rm -\w*r)[^&;]*$/;
/** What a `pre` or `post` script does on a developer's machine, and must not do in the simulation. */
const DEVELOPMENT_STEP =
  /\b(rimraf|rm|del-cli|docker|build|install|ci|babel|webpack|generate|prettier|test)\b|lint|kill/;

export function readScripts(
  scripts: Readonly<Record<string, string>>,
  folder: Folder,
  entryFile: string | undefined,
): Required<Pick<Stack, 'start' | 'expand' | 'adapt'>> {
  const expand = (line: string, depth = 0): string =>
    line.replace(SCRIPT_CALL, (call, name: string) => {
      const steps = [scripts[`pre${name}`], scripts[name]].filter((step) => step !== undefined);
      return scripts[name] === undefined || name === 'build' || depth > 5
        ? call
        : expand(steps.join(' && '), depth + 1);
    });
  const isPlain = (name: string): boolean => !SUPERVISOR.test(expand(callScript(name)));
  const startScripts = START_SCRIPTS.filter((name) => scripts[name] !== undefined);
  const startScript = startScripts.find(isPlain) ?? startScripts[0];
  const runEntry = entryFile && `node ${entryFile}`;

  /** Other package managers may be missing, or want to download themselves, so npm runs all scripts. */
  const adaptScript = ({ call, name, rest, isWholeStep }: ScriptCall, depth: number): string => {
    const body = scripts[name];
    // npm keeps the flags for itself that do not follow `--`. The other package managers pass them on.
    const args = rest.replace(call.startsWith('npm') ? / --(?= )(.*)| -\S+/g : /^ --(?= )(.*)/, '$1');
    const run = (script: string): string => callScript(script) + (/ -/.test(args) ? ` --${args}` : args);
    if (body === undefined)
      return name === 'start' && runEntry
        ? runEntry + args
        : call.slice(0, call.length - rest.length).replace(/^(yarn|pnpm)( run)? /, 'npx ') +
            adapt(rest, depth + 1);
    if (isPlain(name) || depth > 5) return call.startsWith('npm') ? callScript(name) + rest : run(name);
    if (START_SCRIPTS.includes(name) && startScript !== undefined && isPlain(startScript))
      return run(startScript);
    const [pre = [], post = []] = [`pre${name}`, `post${name}`].map((hook) =>
      isWholeStep && hook in scripts && isPlain(hook) && !DEVELOPMENT_STEP.test(expand(callScript(hook)))
        ? [callScript(hook)]
        : [],
    );
    // A watcher is replaced together with its own arguments, so the caller's are added afterwards.
    const main = body.search(SCRIPT_CALL) < 0 ? adapt(body, depth + 1) + args : adapt(body + args, depth + 1);
    return [...pre, main, ...post].join(' && ');
  };
  const adapt = (line: string, depth: number): string =>
    removeSupervisor(removeBuild(removeCleaning(line, expand)), folder, entryFile).replace(
      CALL_WITH_ARGUMENTS,
      (call, name: string, rest: string, at: number, whole: string) =>
        adaptScript({ call, name, rest, isWholeStep: /(^|&&|;) *$/.test(whole.slice(0, at)) }, depth),
    );

  return {
    start: startScript === undefined ? runEntry : callScript(startScript),
    expand,
    adapt: (line) => adapt(line, 0),
  };
}

export function callScript(name: string): string {
  return name === 'start' ? 'npm start' : `npm run ${name}`;
}

/** Removes the steps that clear the way for a build, since the build itself is not repeated. */
function removeCleaning(line: string, expand: (line: string) => string): string {
  const steps = line.split(/(?<=&&|;) */);
  const build = steps.findLastIndex((step) => removeBuild(step) === '');
  const kept = steps.filter(
    (step, index) => index > build || !CLEAN_STEP.test(expand(step.replace(/ *(&&|;)$/, ''))),
  );
  return kept.length === steps.length ? line : kept.join(' ');
}

/** Removes the steps that install or compile, which happen outside the simulation. */
function removeBuild(line: string): string {
  return line.replace(
    /(?<=^|&& |; )((npm|yarn|pnpm)( run)? (install|i|ci|build)|yarn|tsc|(nest|next) build)( [^&;]*?)? *(&&|;) */g,
    (step) => (/^yarn (?!run |install|build|-|&&|;)/.test(step) ? step : ''),
  );
}

function removeSupervisor(line: string, folder: Folder, entryFile: string | undefined): string {
  return line
    .replace(/\bcross-env /g, '')
    .replace(/\bnext dev( --turbo\w*)?/, 'next start')
    .replace(/\btsx watch\b/, 'tsx')
    .replace(/(?<=\bnode\b[^&;]*) --(watch|inspect)\S*/g, '')
    .replace(/(npx )?\bnest start[^&;]*/, `node ${folder.find('dist/src/main.js') ?? 'dist/main.js'}`)
    .replace(
      /(npx )?(?<![\w/.-])(nodemon|ts-node-dev|tsnd|node-dev|pm2(-\w+)?|forever)( [^&;]*|$)/,
      (call) => {
        const ecosystem = readEcosystem(call, folder);
        if (ecosystem !== undefined) return ecosystem;
        const file = /(?<=\s|['"])[\w./-]+\.[cm]?[jt]s(?=['"\s]|$)|\S*bin\/www/.exec(call)?.[0] ?? entryFile;
        if (file === undefined || file.includes('ecosystem')) return call.replace(/\bpm2 /, 'pm2-runtime ');
        const [, , quoted, runner = quoted] = / (?:--exec|-x)[ =](?:(['"])(.*?)\1|(.*))/.exec(call) ?? [];
        if (runner !== undefined)
          return runner.includes(file) || /^(npm|yarn) /.test(runner) ? runner : `${runner} ${file}`;
        const compiler = findInPackages(folder, 'tsx') ? 'tsx' : 'ts-node --transpile-only';
        const flags =
          call.match(/(?<= )((-r|--require|--import|--env-file)[ =]\S+|--(experimental|es-module)-\S+)/g) ??
          [];
        return [file.endsWith('ts') ? compiler : 'node', ...flags, file].join(' ');
      },
    );
}

/** Whether `node_modules` has this path, here or in a folder above, as in a workspace. */
export function findInPackages(folder: Folder, path: string): boolean {
  const parent = folder.open('..');
  if (folder.hasFile(`node_modules/${path}`) || folder.hasFolder(`node_modules/${path}`)) return true;
  return parent.path !== folder.path && findInPackages(parent, path);
}
