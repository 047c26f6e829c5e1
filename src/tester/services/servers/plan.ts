/** Turns a service with `use: postgres`, `mysql` or `mongodb` into an ordinary command. */
import { basename, delimiter, dirname, extname } from 'node:path';
import { joinWithOr } from '../../../base/lib/words.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { SERVER_PORTS } from '../../../scenario/processes.ts';
import { quoteWord } from '../../../systems/process/command-words.ts';
import type { CommandPlan, DatabaseName, DatabasePlan } from '../../plan/services.ts';
import type { InitFile } from './init-files.ts';
import { getMongodbRecipe } from './mongodb.ts';
import { getMysqlRecipe } from './mysql.ts';
import { getPostgresRecipe } from './postgres.ts';
import type { Recipe, RecipeSettings } from './recipe.ts';

const RECIPES: Readonly<Record<DatabaseName, (settings: RecipeSettings) => Recipe>> = {
  postgres: getPostgresRecipe,
  mysql: getMysqlRecipe,
  mongodb: getMongodbRecipe,
};

/** A server's processes share memory, which counts once for each. Preparing it is one long computation. */
const LIMITS = { memoryMb: 4096, cpuSeconds: 120 };

/** A command that needs nothing of the user's project: `prepare` creates the folder `data` from its files alone. */
export interface DatabaseCommand extends CommandPlan {
  readonly prepare: string;
  readonly files: Readonly<Record<string, string>>;
  readonly initFiles: readonly InitFile[];
  /** The real paths of the installed programs that it uses. */
  readonly programs: readonly string[];
}

/** @throws UserError if the server is not installed, or cannot run one of the init files */
export function planDatabase(plan: DatabasePlan, initFiles: readonly InitFile[]): DatabaseCommand {
  const {
    use,
    port = SERVER_PORTS[use],
    args = [],
    init: _init,
    files: _files,
    database,
    user,
    password,
    flavor,
    replicaSet,
    ...fields
  } = plan;
  const scripts = initFiles.filter(({ source }) => source !== 'nested');
  const recipe = RECIPES[use]({ ...plan, port, initKinds: scripts.map(({ path }) => extname(path)) });
  const { programs } = recipe;
  const script = [
    ...Object.entries(recipe.initEnv).map(([name, value]) => `export ${name}=${quoteWord(value)}`),
    ...recipe.create,
    ...scripts.flatMap((file) => formatRun(file, recipe)),
    ...recipe.stop,
  ];
  // The user's own PATH would change the run.
  const PATH = [...new Set([...programs.map(dirname), '/usr/bin', '/bin'])].join(delimiter);
  return {
    ...fields,
    port,
    command: [...recipe.command, ...args].map(quoteWord).join(' '),
    prepare: `/usr/bin/env ${quoteWord(`PATH=${PATH}`)} /bin/sh -e prepare.sh`,
    files: { ...recipe.files, 'prepare.sh': `${script.join('\n')}\n` },
    ready: { output: recipe.readyOutput },
    limits: LIMITS,
    env: { PATH },
    initFiles,
    programs,
  };
}

/** Returns the line that runs an init file in its folder, if it is a script. */
function formatRun({ path, source }: InitFile, recipe: Recipe): readonly string[] {
  const runners: Recipe['runners'] = { ...recipe.runners, '.sh': (file) => `bash -e ${file}` };
  const [name, run] = [basename(path), runners[extname(path)]];
  if (run !== undefined)
    return [
      `(cd ${dirname(path)} && ${run(quoteWord(`./${name}`))}) || { echo ${quoteWord(`init: ${name} failed`)} >&2; exit 1; }`,
    ];
  if (source === 'listed') return [];
  throw badInput(
    `init: cannot run ${name}; allowed: a file that ends in ${joinWithOr(Object.keys(runners))}, or a folder`,
  );
}
