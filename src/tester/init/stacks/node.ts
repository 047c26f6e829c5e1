import { badInput } from '../../../base/os/user-error.ts';
import type { Folder } from '../folder.ts';
import { isInstalled, preferPrograms } from '../shell-line.ts';
import { callScript, findInPackages, readScripts, START_SCRIPTS } from './npm-scripts.ts';
import { readPrisma } from './prisma.ts';
import type { Stack } from './stack.ts';

interface Manifest {
  readonly prisma?: { readonly seed?: unknown } | null;
  readonly main?: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  /** A list of patterns; Yarn also takes it under `packages`. */
  readonly workspaces?: { readonly packages?: unknown } | null;
}

const MIGRATION_SCRIPT =
  /^((db|prisma|typeorm|knex|sequelize)[:-])?(migrate|migrations?[:-](run|up))([:-](deploy|latest|up|run|prod))?$|^db:push$/;
/** `findMigration` calls these without a script. Of other programs, the package is not known. */
const MIGRATION_TOOLS = ['knex', 'sequelize-cli'];
const SET_UP_SCRIPT =
  /^(?!.*(undo|down|rollback|revert|drop|generate|make|test))(.*migrat|(?=.*(db|database|schema|tables)).*(init|setup|sync|create))/i;
const SEED_SCRIPT =
  /^((db|database|prisma|typeorm|knex|sequelize|run)[:-])?seed(s|er|ers)?([:-](run|all|up|dev|db|data))?$/;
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
  const entryFile = folder.find(...(main === undefined ? [] : [main]), ...ENTRY_FILES);
  const { start, expand, adapt } = readScripts(scripts, folder, entryFile);
  const hasProgram = (name: string): boolean =>
    /^(next|prisma|tsx|ts-node)$/.test(name) || findInPackages(folder, `.bin/${name}`);

  return {
    mark: 'package.json',
    dependencies: [
      ...Object.keys(dependencies),
      /provider\s*=\s*"(postgresql|mysql|mongodb|sqlite)"/.exec(readPrisma(folder).schema ?? '')?.[1],
    ].join(' '),
    start,
    port: 3000,
    migration: findMigration(folder, scripts),
    setUpScript: Object.keys(scripts)
      .filter((name) => SET_UP_SCRIPT.test(name))
      .map(callScript)[0],
    seed: findSeed(folder, scripts),
    apiTests: API_TEST_PACKAGES.some((name) => name in { ...dependencies, ...devDependencies })
      ? TEST_SCRIPTS.filter((name) => name in scripts && !NO_TESTS.test(scripts[name] ?? '')).map(
          callScript,
        )[0]
      : undefined,
    expand,
    adapt(line) {
      const adapted = adapt(line);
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

function needsBuild(line: string, folder: Folder): boolean {
  if (/\bnext start\b/.test(line)) return !folder.hasFile('.next/BUILD_ID');
  const output = /(?<=\s)(\.\/)?(dist|build|out|lib|\.output|\.next)\b[\w./-]*/.exec(line)?.[0];
  return output !== undefined && folder.find(output, `${output}.js`, `${output}/index.js`) === undefined;
}

function findMigration(folder: Folder, scripts: Readonly<Record<string, string>>): string | undefined {
  const { schema, hasMigrations } = readPrisma(folder);
  // The scripts of such projects usually run `migrate dev`, which asks questions.
  if (schema !== undefined) return hasMigrations ? 'prisma migrate deploy' : 'prisma db push';
  const name = Object.keys(scripts).find((script) => MIGRATION_SCRIPT.test(script));
  // Such a script leaves the direction to its caller.
  if (name !== undefined)
    return callScript(name) + (/(?:pg|db)-migrate$/.test(scripts[name] ?? '') ? ' up' : '');
  if (folder.find('knexfile.js', 'knexfile.ts') !== undefined) return 'npx knex migrate:latest';
  return hasSequelizeCli(folder) ? 'npx sequelize-cli db:migrate' : undefined;
}

function findSeed(folder: Folder, scripts: Readonly<Record<string, string>>): string | undefined {
  const name = Object.keys(scripts).find((script) => SEED_SCRIPT.test(script));
  if (name !== undefined) return callScript(name);
  const seed = readPrisma(folder).seed ?? readManifest(folder).prisma?.seed;
  if (typeof seed === 'string') return seed;
  if (folder.hasFile('knexfile.js') && folder.hasFolder('seeds')) return 'npx knex seed:run';
  return hasSequelizeCli(folder) && folder.hasFolder('seeders') ? 'npx sequelize-cli db:seed:all' : undefined;
}

/** With its default folders, it needs no file of settings. */
function hasSequelizeCli(folder: Folder): boolean {
  const hasDefaults =
    folder.hasFolder('migrations') && folder.find('config/config.json', 'config/config.js') !== undefined;
  return folder.hasFile('.sequelizerc') || (hasDefaults && findInPackages(folder, 'sequelize-cli'));
}
