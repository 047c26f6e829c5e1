/** Finds the services of a project: those of its compose file, and what its folders add to them. */

import { EXIT } from '../../base/os/exit-status.ts';
import { UserError } from '../../base/os/user-error.ts';
import { MIGRATES, NO_COMMAND, readApplication, readProcfile, readStack } from './application.ts';
import { withContainerPaths } from './attachments.ts';
import { addDriverServers, addNamedServers, connect, replaceServerSecrets } from './connections.ts';
import { EMPTY_CONTAINER, readDockerfile } from './container.ts';
import { type Application, chooseFreeName, createDraft, type Draft, toServiceName } from './draft.ts';
import { findEqualServices } from './equal-services.ts';
import type { Folder } from './folder.ts';
import { isIgnored } from './ignored-files.ts';
import { findServerKind, isProxy } from './images.ts';
import { connectMail } from './mail.ts';
import { loadComposeModel } from './model/load.ts';
import type { ComposeModel } from './model/model.ts';
import { readWithoutSecrets } from './origin-rule.ts';
import { listWorkspaceMembers } from './stacks/node.ts';
import { addComposeServices } from './translate.ts';
import { findEnvFile, isExample, makeUpValue, readEnvFiles } from './variables.ts';

export type ShellVariables = Readonly<Record<string, string | undefined>>;

export function readModel(project: Folder, { COMPOSE_FILE, COMPOSE_PROFILES }: ShellVariables): ComposeModel {
  // Other variables of the shell may be secrets, and a scenario must run without them.
  const shell = Object.entries({ COMPOSE_FILE, COMPOSE_PROFILES, PWD: '.' });
  return loadComposeModel(project, {
    shell: new Map(shell.flatMap(([name, value]) => (value ? [[name, { value, shown: value }]] : []))),
    readFiles: (files, outer) =>
      readEnvFiles(
        project,
        files.flatMap((file) => findEnvFile(project, file) ?? []),
        outer,
      ),
    fillUnset: makeUpValue,
  });
}

/** @throws UserError if a file is invalid, or no application is found */
export function readProject(project: Folder, shell: ShellVariables): Draft {
  const [draft, model] = [createDraft(), readModel(project, shell)];
  draft.composeFiles.push(...model.files);
  for (const file of model.files.filter((one) => isIgnored(project, one)))
    draft.comments.push(
      `Git ignores ${file}, so stand-ins such as aaa... replace its private values. Check the plain arguments of its commands, which are copied.`,
    );
  addComposeServices(draft, project, model);
  const { applications } = draft;
  const local = applications.some(({ isOwn }) => isOwn) ? [] : addLocalApplications(draft, project);
  const own = applications.filter(({ isOwn }) => isOwn);
  const main = own.find(({ isJob, command }) => !isJob && !MIGRATES.test(command)) ?? own[0];
  if (main === undefined) return readStockCluster(project, model);
  // It gets this port in PORT. If it listens elsewhere, the first start shows that.
  if (own.every(({ port }) => port === undefined))
    main.port =
      Number(main.env.get('PORT') ?? main.inherited.get('PORT')?.shown) ||
      (readStack(project.open(main.cwd))?.port ?? 8080);
  replaceServerSecrets(draft);
  for (const application of own) {
    fillEmptyVariables(application);
    addNamedServers(draft, application);
    connectMail(draft, application);
  }
  for (const application of local) addDriverServers(draft, application, project);
  for (const application of own) connect(draft, application);
  return draft;
}

export class NothingToStartError extends UserError {
  constructor(message: string) {
    super(EXIT.badInput, message);
  }
}

/** Without code of its own, a compose file may describe a cluster of servers that are installed here too. */
function readStockCluster(project: Folder, model: ComposeModel): Draft {
  const draft = { ...createDraft(), composeFiles: [...model.files], isCluster: true };
  addComposeServices(draft, project, model);
  if (findEqualServices({ ...draft, isCluster: false }) !== undefined) return draft;
  throw new NothingToStartError(
    [
      'found nothing to start; run init in a folder with a compose file, a Dockerfile, a Procfile, package.json,',
      'requirements.txt, pyproject.toml, Gemfile or go.mod that says how its application is started,',
      'or write orrery.yaml by hand, as "Test your own store" in the README of Orrery shows',
      ...[...draft.leftOut]
        .filter(([name]) => !findServerKind(model.services[name]?.image ?? ''))
        .map(([name, reason]) => `  ${name}: ${reason}`),
    ].join('\n'),
  );
}

/** Adds the application that its owner starts outside of any container, and its workers. */
function addLocalApplications(draft: Draft, project: Folder): readonly Application[] {
  const below = project.listSourceFolders().map((name) => project.open(name));
  const pickLikely = (folders: readonly Folder[]) =>
    folders.filter(({ path }) => /api|server|back/.test(path));
  // The scripts at the root of a workspace start all its members, front ends included.
  const members = project.find('Dockerfile', 'Procfile') === undefined ? listWorkspaceMembers(project) : [];
  let found: readonly Application[] = [];
  for (const folder of [...pickLikely(members), project, ...pickLikely(below), ...below, ...members]) {
    const applications = readFolder(draft, folder);
    const canStart = (applications[0]?.command ?? NO_COMMAND) !== NO_COMMAND;
    if (canStart || found.length === 0) found = applications;
    if (canStart) break;
  }
  draft.applications.push(...found);
  for (const server of draft.servers) server.port = server.publishedPort ?? server.port;
  return found;
}

function readFolder(draft: Draft, folder: Folder): readonly Application[] {
  const { project } = folder;
  const built = readDockerfile(readWithoutSecrets(folder, 'Dockerfile'), folder);
  const envFiles = [findEnvFile(project, folder.name('.env')) ?? findEnvFile(project, '.env') ?? []].flat();
  const source = { folder, envFiles, inherited: readEnvFiles(project, envFiles) };
  const container = isProxy(built.image) ? EMPTY_CONTAINER : built;
  const main = readApplication({
    ...source,
    name: chooseFreeName(draft, 'app'),
    container,
    origin: 'Dockerfile',
  });
  if (typeof main === 'string') return [];
  const workers = [...readProcfile(folder)]
    .filter(([type]) => type !== 'web' && type !== 'release')
    .map(([type, command]) =>
      readApplication({
        ...source,
        name: chooseFreeName(draft, toServiceName(type)),
        container: { ...EMPTY_CONTAINER, command },
        origin: 'Procfile',
      }),
    );
  return [
    withContainerPaths(main, folder, container),
    ...workers.filter((worker) => typeof worker !== 'string'),
  ];
}

/** An example leaves values empty. */
function fillEmptyVariables({ inherited, env, envFiles, comments }: Application): void {
  const empty = [...inherited].flatMap(([name, { value, file = '' }]) =>
    value === '' && isExample(file) && !env.has(name) ? [name] : [],
  );
  const secrets = empty.filter((name) => makeUpValue(name) !== '');
  for (const name of secrets) env.set(name, makeUpValue(name));
  const rest = empty.filter((name) => !secrets.includes(name));
  if (secrets.length > 0) comments.push(`Made up: ${secrets.join(', ')}`);
  if (rest.length > 0)
    comments.push(`Empty in ${envFiles.join(', ')}; set in env if needed: ${rest.join(', ')}`);
}
