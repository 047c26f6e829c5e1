import { badInput } from '../../../base/os/user-error.ts';
import type { Folder } from '../folder.ts';
import { isInstalled, preferPrograms } from '../shell-line.ts';
import { readEcosystem } from './pm2.ts';
import type { Stack } from './stack.ts';

interface Manifest {
  readonly main?: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  /** A list of patterns; Yarn also takes it under `packages`. */
  readonly workspaces?: { readonly packages?: unknown } | null;
}

/** `npm start`, `yarn dev`, `pnpm run x`. */
const SCRIPT_CALL = /\b(?:npm|yarn|pnpm|bun)(?: run(?:-script)?)? (?!-)([\w:.-]+)/g;
/** Programs that watch files, compile, or put the application into the background. */
const SUPERVISOR =
  /\b(nodemon|ts-node-dev|tsnd|node-dev|pm2(-\w+)?|forever|tsx watch|nest start|next dev|tsc|(npm|yarn|pnpm)( run)? build)(?![\w:-])|--watch\b/;
const START_SCRIPTS = [
  'start:prod',
  'start',
  'start:production',
  'prod',
  'serve',
  'server',
  'start:dev',
  'dev',
];
const MIGRATION_SCRIPT =
  /^((db|prisma|typeorm|knex|sequelize)[:-])?(migrate|migrations?[:-](run|up))([:-](deploy|latest|up|run|prod))?$|^db:push$/;
/** `findMigration` calls these without a script. Of other programs, the package is not known. */
const MIGRATION_TOOLS = ['knex', 'sequelize-cli'];
const SET_UP_SCRIPT =
  /^(?!.*(undo|down|rollback|revert|drop|generate|make|test))(.*migrat|(?=.*(db|database|schema|tables)).*(init|setup|sync|create))/i;
const TEST_SCRIPTS = ['test:e2e', 'test:integration', 'test:api', 'test'];
/** What `npm init` writes. */
const NO_TESTS = /^echo .*exit 1$/;
const API_TEST_PACKAGES = ['supertest', 'chai-http', 'pactum'];
const ENTRY_FILES = ['server.js', 'index.js', 'app.js', 'src/server.js', 'src/index.js', 'src/app.js'];
const INSTALL_COMMANDS = [
  ['pnpm-lock.yaml', 'pnpm install'],
  ['yarn.lock', 'yarn install'],
  ['package-lock.json', 'npm ci'],
] as const;

export function readNodeStack(folder: Folder): Stack | undefined {
  if (!folder.hasFile('package.json')) return undefined;
  const { main, scripts = {}, dependencies = {}, devDependencies = {} } = readManifest(folder);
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
  const entryFile = folder.find(...(main === undefined ? [] : [main]), ...ENTRY_FILES);
  const runEntry = entryFile && `node ${entryFile}`;
  const hasProgram = (name: string): boolean =>
    /^(next|prisma|tsx|ts-node)$/.test(name) || findInPackages(folder, `.bin/${name}`);

  /** Other package managers may be missing, or want to download themselves, so npm runs all scripts. */
  const adaptScript = (call: string, name: string, depth: number): string => {
    const body = scripts[name];
    if (body === undefined)
      return name === 'start' ? (runEntry ?? call) : call.replace(/^(yarn|pnpm)( run)? /, 'npx ');
    if (isPlain(name) || depth > 5) return callScript(name);
    if (START_SCRIPTS.includes(name) && startScript !== undefined && isPlain(startScript))
      return callScript(startScript);
    return adapt(body, depth + 1);
  };
  const adapt = (line: string, depth: number): string =>
    removeSupervisor(removeBuild(line), folder, entryFile).replace(SCRIPT_CALL, (call, name: string) =>
      adaptScript(call, name, depth),
    );

  return {
    mark: 'package.json',
    dependencies: [
      ...Object.keys(dependencies),
      /provider\s*=\s*"(postgresql|mysql|mongodb|sqlite)"/.exec(folder.read('prisma/schema.prisma'))?.[1],
    ].join(' '),
    start: startScript === undefined ? runEntry : callScript(startScript),
    port: 3000,
    migration: findMigration(folder, scripts),
    setUpScript: Object.keys(scripts)
      .filter((name) => SET_UP_SCRIPT.test(name))
      .map(callScript)[0],
    apiTests: API_TEST_PACKAGES.some((name) => name in { ...dependencies, ...devDependencies })
      ? TEST_SCRIPTS.filter((name) => name in scripts && !NO_TESTS.test(scripts[name] ?? '')).map(
          callScript,
        )[0]
      : undefined,
    expand,
    adapt(line) {
      const adapted = adapt(line, 0);
      const programs = [...adapted.matchAll(/(?:^|[&;|] *)(?:\w+=\S* )*([\w-]+)(?= |$)/g)].map(
        ([, name = '']) => name,
      );
      if (!programs.some((name) => hasProgram(name) && name !== 'node' && name !== 'npm')) return adapted;
      return preferPrograms(adapted, 'node_modules/.bin', hasProgram);
    },
    listMissingSteps(line, migration = '') {
      const install = INSTALL_COMMANDS.find(([file]) => folder.hasFile(file))?.[1] ?? 'npm install';
      // Inside the simulation, npx cannot download what is missing.
      const tools = [...expand(`${line} && ${migration}`).matchAll(/\bnpx (?:-y |--yes )?(\w[\w-]*)/g)]
        .map(([, name = '']) => name)
        .filter((name) => !findInPackages(folder, name) && !findInPackages(folder, `.bin/${name}`));
      const needed = { ...dependencies, ...(tools.length > 0 && devDependencies) };
      const isComplete = Object.keys(needed).every((name) => findInPackages(folder, name));
      const undeclared = tools.filter((name) => MIGRATION_TOOLS.includes(name));
      const build = scripts['build'] === undefined ? 'npx tsc' : 'npm run build';
      return [
        ...(isComplete ? [] : [isInstalled(install.replace(/ .*/, '')) ? install : 'npm install']),
        ...(isComplete ? undeclared.map((name) => `npm install -D ${name}`) : []),
        ...(needsBuild(expand(line), folder) ? [build] : []),
      ];
    },
  };
}

/** Lists the members of a workspace of npm, Yarn or pnpm that have a script to start them. */
export function listWorkspaceMembers(folder: Folder): readonly Folder[] {
  const { workspaces } = readManifest(folder);
  const ofPnpm = [...folder.read('pnpm-workspace.yaml').matchAll(/^\s*- *['"]?([\w./*-]+)/gm)];
  return [workspaces, workspaces?.packages, ofPnpm.map(([, pattern]) => pattern)]
    .flat()
    .filter((pattern) => typeof pattern === 'string')
    .flatMap((pattern) => {
      const parent = folder.open(pattern.replace(/\*.*/, ''));
      return pattern.includes('*') ? parent.listSourceFolders().map((name) => parent.open(name)) : [parent];
    })
    .filter((member) => START_SCRIPTS.some((name) => readManifest(member).scripts?.[name] !== undefined));
}

function readManifest(folder: Folder): Manifest {
  try {
    return (
      (JSON.parse(folder.hasFile('package.json') ? folder.read('package.json') : '{}') as Manifest | null) ??
      {}
    );
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw badInput(`${folder.name('package.json')}: ${error.message}; correct the file`);
  }
}

function callScript(name: string): string {
  return name === 'start' ? 'npm start' : `npm run ${name}`;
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
function findInPackages(folder: Folder, path: string): boolean {
  const parent = folder.open('..');
  if (folder.hasFile(`node_modules/${path}`) || folder.hasFolder(`node_modules/${path}`)) return true;
  return parent.path !== folder.path && findInPackages(parent, path);
}

function needsBuild(line: string, folder: Folder): boolean {
  if (/\bnext start\b/.test(line)) return !folder.hasFile('.next/BUILD_ID');
  const output = /(?<=\s)(\.\/)?(dist|build|out|lib|\.output|\.next)\b[\w./-]*/.exec(line)?.[0];
  return output !== undefined && folder.find(output, `${output}.js`, `${output}/index.js`) === undefined;
}

function findMigration(folder: Folder, scripts: Readonly<Record<string, string>>): string | undefined {
  // The scripts of such projects usually run `migrate dev`, which asks questions.
  if (folder.hasFile('prisma/schema.prisma'))
    return folder.hasFolder('prisma/migrations') ? 'prisma migrate deploy' : 'prisma db push';
  const name = Object.keys(scripts).find((script) => MIGRATION_SCRIPT.test(script));
  if (name !== undefined) return callScript(name);
  if (folder.find('knexfile.js', 'knexfile.ts') !== undefined) return 'npx knex migrate:latest';
  return folder.hasFile('.sequelizerc') ? 'npx sequelize-cli db:migrate' : undefined;
}
