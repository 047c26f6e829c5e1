import { spawnSync } from 'node:child_process';
import type { Folder } from '../folder.ts';
import { preferPrograms } from '../shell-line.ts';
import type { Stack } from './stack.ts';

const MARKS = ['requirements.txt', 'pyproject.toml', 'Pipfile', 'manage.py', 'setup.py'];
const REQUIREMENTS = [...MARKS, 'requirements/base.txt', 'requirements/prod.txt'];
const PORT = 8000;
/** By package. */
const DRIVER_MODULES: Readonly<Record<string, string>> = {
  mysqlclient: 'MySQLdb',
  'mysql-connector': 'mysql',
  pymysql: 'pymysql',
  aiomysql: 'aiomysql',
  mariadb: 'mariadb',
  psycopg: 'psycopg',
  psycopg2: 'psycopg2',
  asyncpg: 'asyncpg',
};

export function readPythonStack(folder: Folder): Stack | undefined {
  const mark = folder.find(...MARKS);
  if (mark === undefined) return undefined;
  // The code of a Django project often lies below its requirements.
  const top =
    mark === 'manage.py' && folder.path !== '.' && folder.open('..').find(...MARKS)
      ? folder.open('..')
      : folder;
  const dependencies = REQUIREMENTS.map((file) => top.read(file))
    .join('\n')
    .toLowerCase();
  const existing = ['.venv', 'venv', 'env', '.env', '../.venv', '../venv'].find((name) =>
    folder.hasFile(`${name}/bin/python`),
  );
  // Without a virtual environment, the packages are the machine's or are still to be installed.
  const environment =
    existing ?? (hasFramework(dependencies) ? undefined : `${top === folder ? '' : '../'}.venv`);
  const isMissing = environment !== existing;
  return {
    mark,
    dependencies:
      environment === undefined && fallsBackToSqlite(folder, dependencies)
        ? `${dependencies}\nsqlite`
        : dependencies,
    start: findStart(folder),
    port: PORT,
    migration: findMigration(folder),
    seed: findSeed(folder),
    adapt(line) {
      const adapted = line
        .replace(/\b(poetry|pipenv|uv|pdm) run /g, '')
        .replace(/\bpip3? install [^&;]*(&&|;) */g, '')
        .replace(/ --reload(-\w+[ =]\S+)?/g, '')
        .replace(/\bfastapi dev\b/, 'fastapi run')
        .replace(/\brunserver\b(?!.*--noreload)/, 'runserver --noreload')
        .replace(/^(\.\/)?manage\.py/, 'python manage.py');
      if (environment === undefined) return adapted.replace(/\bpython(?= )/g, 'python3');
      const programs = `${environment}/bin`;
      return preferPrograms(adapted, programs, (name) => isMissing || folder.hasFile(`${programs}/${name}`));
    },
    listMissingSteps: () =>
      isMissing ? [`${top === folder ? '' : 'cd .. && '}${chooseInstallCommand(top)}`] : [],
  };
}

function hasFramework(dependencies: string): boolean {
  const framework = /\b(django|fastapi|flask|starlette|aiohttp|tornado|sanic|falcon|litestar)\b/.exec(
    dependencies,
  )?.[0];
  return framework === undefined || hasModule(framework);
}

/** SQLite is part of Python, so no project lists it. One that names it often lists a driver only for production. */
function fallsBackToSqlite(folder: Folder, dependencies: string): boolean {
  const drivers = Object.entries(DRIVER_MODULES).filter(([name]) =>
    new RegExp(`\\b${name}\\b`).test(dependencies),
  );
  return (
    drivers.length > 0 &&
    folder.listSources(2).some((file) => file.endsWith('.py') && folder.peek(file).includes('sqlite')) &&
    !drivers.some(([, module]) => hasModule(module))
  );
}

/** Whether the `python3` in PATH has it. This runs no code of the project. */
function hasModule(name: string): boolean {
  const script = `import importlib.util as u, sys; sys.exit(u.find_spec('${name}') is None)`;
  return spawnSync('python3', ['-c', script], { cwd: '/', stdio: 'ignore' }).status === 0;
}

function chooseInstallCommand(folder: Folder): string {
  if (folder.hasFile('uv.lock')) return 'uv sync';
  if (folder.hasFile('poetry.lock')) return 'POETRY_VIRTUALENVS_IN_PROJECT=true poetry install';
  if (folder.hasFile('Pipfile')) return 'PIPENV_VENV_IN_PROJECT=1 pipenv install';
  const requirements = folder.find(...REQUIREMENTS.filter((name) => name.endsWith('.txt')));
  return `python3 -m venv .venv && .venv/bin/pip install ${requirements === undefined ? '.' : `-r ${requirements}`}`;
}

function findStart(folder: Folder): string | undefined {
  if (isDjango(folder)) return `python manage.py runserver 0.0.0.0:${PORT}`;
  const files = folder
    .listSources(2)
    .filter((file) => /(^|\/)(main|app|api|server|wsgi|asgi|run|__init__)\.py$/.test(file));
  for (const file of files) {
    const text = folder.peek(file);
    const module = file.replace(/(\/__init__)?\.py$/, '').replaceAll('/', '.');
    const variable = /^(\w+)(?:: *\w+)? *= *(?:FastAPI|Starlette|Litestar)\(/m.exec(text)?.[1];
    if (variable !== undefined) return `uvicorn ${module}:${variable} --host 0.0.0.0 --port ${PORT}`;
    if (/= *Flask\(/.test(text)) return `flask --app ${module} run --host 0.0.0.0 --port ${PORT}`;
  }
  const script = folder.find('main.py', 'app.py', 'server.py');
  return script && `python ${script}`;
}

function findMigration(folder: Folder): string | undefined {
  if (isDjango(folder)) return 'python manage.py migrate';
  if (folder.hasFile('alembic.ini')) return 'alembic upgrade heads';
  return folder.hasFile('migrations/alembic.ini') ? 'flask db upgrade' : undefined;
}

function findSeed(folder: Folder): string | undefined {
  const [command] = folder
    .listSources(4)
    .flatMap((file) => /management\/commands\/(seed\w*)\.py$/.exec(file)?.[1] ?? []);
  const script = command
    ? `manage.py ${command}`
    : folder.find('seed.py', 'seeds.py', 'seed_db.py', 'seed_data.py');
  return script && `python ${script}`;
}

/** Projects of Flask often have a `manage.py` too. */
function isDjango(folder: Folder): boolean {
  return /django/i.test(folder.peek('manage.py'));
}
