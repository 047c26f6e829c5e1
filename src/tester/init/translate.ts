/** Translates the services of Compose's model. What matters and is not used becomes a comment. */

import { basename } from 'node:path';
import { readApplication, readStack } from './application.ts';
import { listAttachedFiles, withContainerPaths } from './attachments.ts';
import { type Container, EMPTY_CONTAINER, findInProject, readDockerfile } from './container.ts';
import { type Application, type Draft, isNameTaken, toServiceName } from './draft.ts';
import { readFastcgiProgram } from './fastcgi.ts';
import type { Folder } from './folder.ts';
import {
  explainImage,
  findImageCommand,
  findServerKind,
  findStockCommand,
  getImageName,
  isProxy,
} from './images.ts';
import { isMailServer } from './mail.ts';
import type { ComposeModel, ComposeService } from './model/model.ts';
import { readWithoutSecrets } from './origin-rule.ts';
import { readServer } from './servers.ts';
import { joinWords } from './shell-line.ts';
import { findEnvFile, listReferences, readEnvFiles } from './variables.ts';

const USED_FIELD =
  /^(scope|envFileScope|image|build|entrypoint|command|working_dir|environment|env_file|ports|expose|volumes|secrets|configs|depends_on|links|networks|container_name|hostname|healthcheck|deploy|scale|profiles)$/;
/** How Docker manages a container, which changes nothing that a program does. */
const ENGINE_FIELD =
  /^(x-.*|restart|labels|logging|tty|stdin_open|platform|pull_policy|init|develop|stop_.*|cap_.*|security_opt|mem_.*|cpu.*|shm_size)$/;
/** The debuggers of Node, Python, Go and Java. */
const DEBUGGER_PORTS = [9229, 5678, 2345, 5005];

export function addComposeServices(draft: Draft, project: Folder, model: ComposeModel): void {
  for (const [name, { profiles = [] }] of Object.entries(model.inactive))
    draft.leftOut.set(
      name,
      `it runs only with the profile ${profiles.join(' or ')}; COMPOSE_PROFILES selects that`,
    );
  if (model.unset.size > 0)
    draft.comments.push(`Not set in .env, so empty or, if secret, made up: ${[...model.unset].join(', ')}`);
  const others = project
    .list()
    .filter((file) => /compose.*\.ya?ml$/.test(file) && !model.files.includes(file));
  if (others.length > 0)
    draft.comments.push(`Not read, unless included; COMPOSE_FILE selects files: ${others.join(', ')}`);
  for (const [key, service] of Object.entries(model.services)) {
    const reason = addService(draft, { project, model, key, service, isStock: draft.isCluster === true });
    if (reason !== undefined) draft.leftOut.set(toServiceName(key), reason);
  }
}

interface Source {
  readonly project: Folder;
  readonly model: ComposeModel;
  readonly key: string;
  /** Whether the images themselves are under test. */
  readonly isStock: boolean;
  readonly service: ComposeService;
}

/** Returns the reason if it is left out. */
function addService(draft: Draft, source: Source): string | undefined {
  const { project, key, service } = source;
  const hosts = service.deploy?.replicas ?? service.scale;
  if (hosts === 0) return 'it has no replicas';
  const names = {
    name: toServiceName(key),
    aliases: listAliases(source).filter((alias) => !isNameTaken(draft, alias)),
  };
  const build = findBuild(source);
  const container = readContainer(source, build);
  const server = readServer({ ...container, env: new Map([...listFileVariables(source), ...container.env]) });
  if (server !== undefined && !source.isStock) {
    const publishedPort = Number(service.ports?.[0]?.published) || undefined;
    server.comments.push(...describeUnused(source));
    return void draft.servers.push({ ...server, ...names, publishedPort });
  }
  if (isMailServer(container))
    return void draft.mailServers.push({ ...names, comments: ['In place of a mail server.'] });
  const program = readProgram(source, container, build && project.open(build.context));
  if (typeof program === 'string') return program;
  program.comments.push(...describeUnused(source));
  const after = Object.keys(service.depends_on ?? {}).map(toServiceName);
  const identity =
    (hosts ?? 1) > 1
      ? { aliases: [...names.aliases, ...listReplicaNames(source)] }
      : readIdentity(service, names);
  return void draft.applications.push({ ...program, ...names, ...identity, after, hosts });
}

function readIdentity(
  { hostname = '', networks = {} }: ComposeService,
  { name, aliases }: Pick<Application, 'name' | 'aliases'>,
): Partial<Application> {
  const address = Object.values(networks).find((network) => network.ipv4_address)?.ipv4_address;
  const isFree = [name, ...aliases].includes(hostname.toLowerCase());
  return { address, ...(isFree && { hostname }) };
}

/** Compose names replicas PROJECT-SERVICE-1, formerly with underscores. The project is by default named as its folder. */
function listReplicaNames({ project, model, key }: Source): readonly string[] {
  const settings = Object.values(model.services).map(({ command, environment }) => [command, environment]);
  const words = [`${basename(project.locate('.'))}-${key}-1`, ...JSON.stringify(settings).split(/[^\w-]+/)];
  const stems = words.flatMap((word) => /^([a-z][\w-]*[-_])\d+$/.exec(word.toLowerCase())?.[1] ?? []);
  const [usual, ...named] = stems.filter((stem) => stem.endsWith(`-${key}-`) || stem.endsWith(`_${key}_`));
  return [...new Set(named.length > 0 ? named : [usual ?? []].flat())].map((stem) => `${stem}\${index}`);
}

function readProgram(
  source: Source,
  container: Container,
  context: Folder | undefined,
): Application | string {
  const { project, model, key, service } = source;
  const installed = source.isStock
    ? findStockCommand(container)
    : (findImageCommand(container) ?? readFastcgiProgram(project, container));
  const folder = installed === undefined ? findOwnFolder(container, context) : project;
  if (folder === undefined) return explainImage(container);
  const declared = listEnvFiles(source);
  // An application often reads the `.env` in its folder itself. If that is missing, an example serves.
  const envFiles =
    declared.length > 0 || installed ? declared : [findEnvFile(project, folder.name('.env')) ?? []].flat();
  const inherited = readEnvFiles(project, envFiles, service.envFileScope);
  const application: Application | string = installed
    ? {
        name: key,
        aliases: [],
        comments: [`In place of the image ${container.image}.`],
        cwd: '.',
        env: new Map(container.env),
        envFiles,
        inherited,
        after: [],
        drivers: [],
        missingSteps: [],
        ...installed,
      }
    : readApplication({
        name: key,
        folder,
        container,
        origin: model.files.join(' and '),
        envFiles,
        inherited,
        healthCheck: readHealthCheck(service),
      });
  if (typeof application === 'string') return application;
  const { env, command, ready } = application;
  for (const [name, { value, literal, shown }] of declared.length > 0 ? inherited : [])
    if (value !== literal && !env.has(name)) env.set(name, shown);
  const attached = withContainerPaths(application, folder, container, listAttachedFiles(service, model));
  const referenced = listReferences(JSON.stringify([command, ready, [...env], attached.files]));
  const scopeFiles = referenced.flatMap((name) => {
    const { value, literal } = inherited.get(name) ?? {};
    const needed = value === literal ? [service.scope.get(name)] : [...service.scope.values()];
    return needed.flatMap((variable) => variable?.file ?? []);
  });
  const added = [...new Set(scopeFiles)].filter((file) => !envFiles.includes(file));
  const differences = [...new Set(referenced)].flatMap((name) => {
    const [outer, own] = [service.scope.get(name), inherited.get(name)];
    if (outer && own && outer.value !== own.value)
      return [`${name} is taken from ${own.file}, where Compose takes it from ${outer.file}.`];
    return listReferences(command).includes(name) && /\s/.test(outer?.value ?? '')
      ? [`${name} stays one word of the command, which Compose may split.`]
      : [];
  });
  return {
    ...attached,
    comments: [
      ...attached.comments,
      ...added.map((file) => `Unlike with Compose, it gets all variables of ${file}.`),
      ...differences,
    ],
    envFiles: [...new Set([...added, ...envFiles])],
    mustListen: findPort(service) !== undefined,
    isJob: Object.values(model.services).some(
      ({ depends_on }) => depends_on?.[key]?.condition === 'service_completed_successfully',
    ),
  };
}

/** Returns the folder of the project whose code a container runs. */
function findOwnFolder(container: Container, context: Folder | undefined): Folder | undefined {
  const { image, mounts } = container;
  // Without an image, the Dockerfile is missing.
  if (isProxy(image) || findServerKind(image) || (image !== '' && mounts.length === 0)) return undefined;
  const working = findInProject(container, '.');
  const folders = [working, context, ...(context ? mounts.map(({ source }) => source) : [])].filter(
    (folder) => folder?.hasFolder('.'),
  );
  return (
    folders.find((folder) => folder && readStack(folder)) ??
    (context || container.command ? folders[0] : undefined)
  );
}

/** An image is also built here if another service builds it, or if it has the name of the project. */
function findBuild({ project, model, service: { build, image = '' } }: Source): ComposeService['build'] {
  if (build !== undefined) return build;
  const name = getImageName(image);
  const untag = (text = ''): string => text.replace(/:latest$/, '');
  const builder = Object.values(model.services).find(
    (other) => other.build && untag(other.image) === untag(image),
  );
  if (builder !== undefined || findServerKind(image) || isProxy(image)) return builder?.build;
  const manifests = ['package.json', 'composer.json', 'pyproject.toml', 'Cargo.toml', 'go.mod'];
  const declared = manifests.flatMap(
    (file) => /(?:"name"\s*:|^name *=|^module)\s*"?([\w@./-]+)/m.exec(project.peek(file))?.[1] ?? [],
  );
  const ownNames = [project.locate('.'), ...declared].map((path) =>
    basename(path.replace(/\/v\d+$/, '')).toLowerCase(),
  );
  const isOwn =
    ownNames.includes(name) && (project.hasFile('Dockerfile') || readStack(project) !== undefined);
  return isOwn ? { context: '.' } : undefined;
}

function readImage({ project, service }: Source, build: ComposeService['build']): Container {
  if (build === undefined) return { ...EMPTY_CONTAINER, image: service.image ?? '' };
  const context = project.open(build.context);
  return readDockerfile(
    build.dockerfile_inline ?? readWithoutSecrets(context, build.dockerfile ?? 'Dockerfile'),
    context,
    build,
  );
}

function readContainer(source: Source, build: ComposeService['build']): Container {
  const { project, model, service } = source;
  const { entrypoint, command, environment = {}, volumes = [], configs = [] } = service;
  const built = readImage(source, build);
  // `environment` takes precedence over `env_file`, and that over the image.
  const env = new Map(built.env);
  for (const [name] of listFileVariables(source)) env.delete(name);
  for (const [name, value] of Object.entries(environment)) {
    if (value === null) env.delete(name);
    else env.set(name, value);
  }
  const mounts = [
    ...volumes.filter(({ type, source: path }) => type === 'bind' && !/^(~|\.\.\/\.\.)/.test(path)),
    ...configs.map(({ source: name, target }) => ({ source: model.configs[name]?.file, target })),
  ].flatMap(({ source: path, target }) =>
    path === undefined ? [] : [{ source: project.open(path), target }],
  );
  // An entrypoint in the compose file discards the command of the image.
  const words = command ?? (entrypoint ? [] : undefined);
  return {
    image: built.image,
    builds: built.builds,
    entrypoint: entrypoint ? joinWords(entrypoint) : built.entrypoint,
    command: words ? joinWords(words) : built.command,
    workdir: service.working_dir || built.workdir,
    env,
    // A worker or job often shares the image of a server, but not the port that it exposes.
    port: findPort(service) ?? (words ? undefined : built.port),
    mounts: [...built.mounts, ...mounts],
    volumes: [
      ...built.volumes,
      // Docker creates the source of a bind mount as a folder. With a dot in its name, a file is missing.
      ...volumes
        .filter(
          ({ type, source: path }) =>
            type !== 'bind' || (!project.hasFile(path) && !basename(path).includes('.')),
        )
        .map(({ target }) => target),
    ],
  };
}

function findPort({ ports = [], expose = [] }: ComposeService): number | undefined {
  const targets = ports.filter(({ protocol }) => protocol === 'tcp').map(({ target }) => target);
  return [...targets, ...expose.map((text) => Number.parseInt(text, 10))].find(
    (port) => port > 0 && !DEBUGGER_PORTS.includes(port),
  );
}

function listEnvFiles({ project, service: { env_file = [] } }: Source): readonly string[] {
  return env_file.flatMap(
    ({ path, required }) => (required ? findEnvFile(project, path) : project.find(path)) ?? [],
  );
}

function listFileVariables(source: Source): readonly (readonly [string, string])[] {
  const variables = readEnvFiles(source.project, listEnvFiles(source), source.service.envFileScope);
  return [...variables].map(([name, { shown }]) => [name, shown]);
}

function listAliases({ model, key, service }: Source): readonly string[] {
  const { container_name = '', hostname = '', networks = {} } = service;
  const linked = Object.values(model.services)
    .flatMap(({ links = [] }) => links)
    .flatMap((link) => (link.startsWith(`${key}:`) ? [link.slice(key.length + 1)] : []));
  const all = [
    key,
    container_name,
    hostname,
    ...linked,
    ...Object.values(networks).flatMap(({ aliases }) => aliases),
  ];
  const taken = Object.keys(model.services)
    .map(toServiceName)
    .flatMap((name) => [name, `${name}1`]);
  return [...new Set(all.map((alias) => alias.toLowerCase()))].filter(
    (alias) => /^[a-z][\w.-]*$/.test(alias) && alias !== 'localhost' && !taken.includes(alias),
  );
}

function readHealthCheck({ healthcheck }: ComposeService): string | undefined {
  const [form = 'NONE', ...words] = healthcheck?.test ?? [];
  if (form === 'NONE' || healthcheck?.disable) return undefined;
  return form === 'CMD' ? joinWords(words) : words.join(' ');
}

function describeUnused({ project, model, service }: Source): readonly string[] {
  const { env_file = [], volumes = [] } = service;
  const elsewhere = Object.values(model.services).flatMap((other) =>
    other === service ? [] : (other.volumes ?? []),
  );
  const shared = volumes.filter(
    ({ type, source }) =>
      type === 'volume' && source !== '' && elsewhere.some((other) => other.source === source),
  );
  const lists = {
    'Not used': Object.keys(service).filter((field) => !USED_FIELD.test(field) && !ENGINE_FIELD.test(field)),
    'Not shared, since each host has its own files': shared.map(({ target }) => target),
    'Missing source of a volume': volumes
      .filter(({ type, source }) => type === 'bind' && !project.hasFile(source) && !project.hasFolder(source))
      .map(({ target }) => target),
    'Missing env_file': env_file
      .filter(({ path, required }) => required && !project.hasFile(path))
      .map(({ path }) => path),
  };
  return Object.entries(lists).flatMap(([title, items]) =>
    items.length === 0 ? [] : [`${title}: ${items.join(', ')}`],
  );
}
