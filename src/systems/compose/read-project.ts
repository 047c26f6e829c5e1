/** Finds the services of a project: those of its compose file, and what its folders add to them. */
import { badInput } from '../../base/os/user-error.ts';
import { MIGRATES, readApplication, readProcfile, readStack } from './application.ts';
import { type ComposeService, findComposeFile, readComposeFile } from './compose-file.ts';
import { addUsualUrl, connect, listNeededServers } from './connections.ts';
import { EMPTY_CONTAINER, findInProject, readDockerfile } from './container.ts';
import type { Application, Draft } from './draft.ts';
import type { Folder } from './folder.ts';
import { explainImage, findImageCommand, isProxy, readServer } from './images.ts';
import { toCommand } from './shell-line.ts';
import { listWorkspaceMembers } from './stacks/node.ts';
import { findEnvFile, getStandIn, KEY } from './variables.ts';

/** @throws UserError if a file is invalid, or nothing is found that could be started */
export function readProject(project: Folder): Draft {
  const draft: Draft = { servers: [], applications: [], leftOut: new Map() };
  const composeFile = findComposeFile(project);
  const services = composeFile === undefined ? [] : readComposeFile(project, composeFile);
  for (const service of services)
    addComposeService(draft, project, service, { services, file: composeFile ?? '' });
  // A compose file that has no server for a driver has none on purpose, unless a variable names one elsewhere.
  for (const application of draft.applications) addNeededServers(draft, { ...application, drivers: [] }, []);
  if (!draft.applications.some(({ isOwn }) => isOwn)) addLocalApplication(draft, project, services);
  const { servers, applications, leftOut } = draft;
  if (!applications.some(({ isOwn }) => isOwn))
    throw badInput(
      [
        'found nothing to start; run init in a folder with a compose file, a Dockerfile, a Procfile, package.json,',
        'requirements.txt, pyproject.toml, Gemfile or go.mod that says how its application is started',
        ...[...leftOut].map(([name, reason]) => `  ${name}: ${reason}`),
      ].join('\n'),
    );
  const jobs = services.flatMap((service) => service.awaitedJobs.map(toServiceName));
  // A worker neither listens nor ends, so a wait for it would never be over.
  const awaitable = applications
    .filter(
      ({ name, port, ready, command }) => port ?? ready ?? (jobs.includes(name) || MIGRATES.test(command)),
    )
    .map(({ name }) => name);
  for (const application of applications) {
    connect(application, servers);
    fillEmptyVariables(application);
    listStandIns(application);
    // Under Compose, an application that starts before its database is often just restarted.
    const awaited = [
      ...servers.map(({ name }) => name),
      ...application.after.filter((name) => awaitable.includes(name)),
    ];
    application.after = [...new Set(awaited)];
  }
  addSchema(draft, project);
  return draft;
}

/** Returns a valid name for a service of a compose file. */
function toServiceName(name: string): string {
  const valid = name.toLowerCase().replace(/[^a-z0-9_-]/g, '-');
  return /^[a-z]/.test(valid) ? valid : `service-${valid}`;
}

/** Returns `name`, or a longer one if a service or host has it. */
export function chooseFreeName(draft: Draft, name: string): string {
  const { servers, applications } = draft;
  const isTaken = [...servers, ...applications].some(
    (other) => other.name === name || other.aliases.includes(name),
  );
  return isTaken ? chooseFreeName(draft, `${name}-too`) : name;
}

function addComposeService(
  draft: Draft,
  project: Folder,
  service: ComposeService,
  { services, file }: { readonly services: readonly ComposeService[]; readonly file: string },
): void {
  const { container, context, profiles, envFiles, healthCheck } = service;
  const name = toServiceName(service.name);
  const serviceNames = services.map((other) => toServiceName(other.name));
  const aliases = [...new Set([service.name, ...service.aliases].map((alias) => alias.toLowerCase()))].filter(
    (alias) =>
      /^[a-z][\w.-]*$/.test(alias) &&
      alias !== 'localhost' &&
      !serviceNames.includes(alias.replace(/1$/, '')) &&
      !serviceNames.includes(alias),
  );
  if (profiles.length > 0)
    return void draft.leftOut.set(name, `it runs only with the profile ${profiles.join(' or ')}`);
  const server = readServer(project, service);
  if (server !== undefined) return void draft.servers.push({ ...server, name, aliases });
  const known = findImageCommand(container.image);
  if (known !== undefined) {
    const comments = [`In place of the image ${container.image}.`];
    const empty = {
      env: new Map(),
      envFiles: [],
      inherited: new Map(),
      after: [],
      drivers: [],
      missingSteps: [],
    };
    return void draft.applications.push({
      name,
      aliases,
      comments,
      isOwn: false,
      cwd: '.',
      ...empty,
      ...known,
    });
  }
  const folders = [findInProject(container, '.'), context].filter((folder) => folder !== undefined);
  const folder = folders.find((candidate) => readStack(candidate) !== undefined) ?? context;
  if (folder === undefined || !folder.hasFolder('.') || isProxy(container.image))
    return void draft.leftOut.set(name, explainImage(container.image, container.port));
  // A worker or job often shares the image of a server, but not the port that it exposes.
  const isWorker =
    WORKER_NAME.test(name) || services.some(({ awaitedJobs }) => awaitedJobs.includes(service.name));
  const application = readApplication(project, {
    name,
    folder,
    container:
      isWorker && service.publishedPort === undefined ? { ...container, port: undefined } : container,
    origin: file,
    envFiles: envFiles.length > 0 ? envFiles : listExampleFile(folder),
    // Behind a proxy, no port needs to be declared.
    isServer: !isWorker && !services.some(isPublishedApplication),
    aliases,
    after: service.dependencies.map(toServiceName),
    healthCheck,
    hosts: service.replicas,
  });
  if (typeof application === 'string') draft.leftOut.set(name, application);
  else draft.applications.push(application);
}

const WORKER_NAME = /worker|cron|migrat|seed|queue|job|beat|consumer|schedul|init|setup|celery|sidekiq/;

function isPublishedApplication({ context, container }: ComposeService): boolean {
  return context !== undefined && container.port !== undefined && !isProxy(container.image);
}

/** In a container, an application reads the `.env` in its folder itself. If that is missing, an example serves. */
function listExampleFile(folder: Folder): readonly string[] {
  const file = findEnvFile(folder);
  return file === undefined ? [] : [folder.name(file)];
}

/** Adds the application that its owner starts outside of any container, and the servers that it lacks. */
function addLocalApplication(draft: Draft, project: Folder, services: readonly ComposeService[]): void {
  const below = project.listSourceFolders().map((name) => project.open(name));
  const pickLikely = (folders: readonly Folder[]) =>
    folders.filter(({ path }) => /api|server|back/.test(path));
  // The scripts at the root of a workspace start all its members, front ends included.
  const members = project.find('Dockerfile', 'Procfile') === undefined ? listWorkspaceMembers(project) : [];
  for (const folder of [...pickLikely(members), project, ...pickLikely(below), ...below, ...members]) {
    const built = readDockerfile(folder.read('Dockerfile'), folder);
    const source = {
      name: chooseFreeName(draft, 'app'),
      folder,
      container: isProxy(built.image) ? EMPTY_CONTAINER : built,
      origin: 'Dockerfile',
      envFiles: [...new Set([folder, project].flatMap(listExampleFile))].slice(0, 1),
      isServer: true,
    };
    const main = readApplication(project, source);
    if (typeof main === 'string') continue;
    const workers = [...readProcfile(folder)]
      .filter(([type]) => type !== 'web' && type !== 'release')
      .map(([type, command]) => {
        const [name, container] = [
          chooseFreeName(draft, toServiceName(type)),
          { ...EMPTY_CONTAINER, command },
        ];
        return readApplication(project, { ...source, name, container, origin: 'Procfile', isServer: false });
      });
    const applications = [main, ...workers.filter((worker) => typeof worker !== 'string')];
    draft.applications.push(...applications);
    // From outside, a server of the compose file is reached at its published port.
    for (const server of draft.servers)
      server.port =
        services.find(({ name }) => toServiceName(name) === server.name)?.publishedPort ?? server.port;
    addNeededServers(draft, main, applications);
    return;
  }
}

function addNeededServers(draft: Draft, main: Application, applications: readonly Application[]): void {
  const { servers } = draft;
  const hasDatabase = servers.some(({ kind }) => kind !== 'redis');
  for (const kind of listNeededServers(main)) {
    if (kind === 'redis' ? servers.some((server) => server.kind === kind) : hasDatabase) continue;
    const name = chooseFreeName(draft, kind === 'redis' ? kind : 'db');
    const server = {
      kind,
      name,
      aliases: [],
      comments: ['The packages or variables of the application ask for it.'],
      init: [],
    };
    servers.push(server);
    for (const application of applications) addUsualUrl(application, server, servers);
  }
}

/** An example leaves secrets empty, and few applications start without them. */
function fillEmptyVariables({ inherited, env, envFiles, comments }: Application): void {
  if (envFiles.every((file) => /(^|\/)\.env(\.local)?$/.test(file))) return;
  const empty = [...inherited].flatMap(([name, { value }]) => (value === '' && !env.has(name) ? [name] : []));
  const secrets = empty.filter((name) => /SECRET|SALT|PASSWORD/.test(name));
  for (const name of secrets) env.set(name, getStandIn(name));
  const rest = empty.filter((name) => !secrets.includes(name));
  if (rest.length > 0)
    comments.push(`Empty in ${envFiles.join(', ')}; set in env if needed: ${rest.join(', ')}`);
}

function listStandIns({ env, comments }: Application): void {
  const names = [...env].flatMap(([name, value]) => (value.includes(KEY) ? [name] : []));
  if (names.length > 0) comments.push(`Made up, since secrets are not copied: ${names.join(', ')}`);
}

/** Has the tables created before the applications start: by a migration, or else by a file of SQL. */
function addSchema(draft: Draft, project: Folder): void {
  const { servers, applications } = draft;
  if (applications.some(({ command }) => MIGRATES.test(command))) return;
  const database = servers.find(({ kind }) => kind !== 'redis');
  const owners = applications.filter(({ migration }) => migration !== undefined);
  for (const owner of owners) {
    // A file of SQLite is on the application's own host. `prepare` would not get its variables.
    if (database === undefined) owner.command = toCommand(`${owner.migration} && exec ${owner.command}`);
    if (database === undefined || owners.find(({ cwd }) => cwd === owner.cwd) !== owner) continue;
    const name = chooseFreeName(draft, 'migrate');
    const comments = ['Creates the tables, and ends.'];
    const ends = {
      port: undefined,
      ready: undefined,
      hosts: undefined,
      aliases: [],
      after: servers.map((server) => server.name),
    };
    applications.splice(applications.indexOf(owner), 0, {
      ...owner,
      ...ends,
      name,
      comments,
      command: owner.migration ?? '',
    });
    for (const user of owners.filter(({ cwd }) => cwd === owner.cwd))
      user.after = [name, ...user.after.filter((other) => !ends.after.includes(other))];
  }
  if (owners.length > 0 || database === undefined || database.kind === 'mongodb' || database.init.length > 0)
    return;
  database.init = project
    .listSources(2)
    .filter((file) => /(^|\/)(schema|init|db|database|setup|tables)\.sql$/.test(file))
    .slice(0, 1);
}
