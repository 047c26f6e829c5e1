/** Builds the model of a project's compose files: interpolation, then `extends`, `include`, merging and profiles. */

import { dirname } from 'node:path';
import { InputBudget, LIMITS, requireDepth } from '../../../base/lib/limits.ts';
import { badInput, withinLimits } from '../../../base/os/user-error.ts';
import { describesStore, readReadme } from '../cluster/readme.ts';
import type { Folder } from '../folder.ts';
import type { Variables } from '../variables.ts';
import { type Fields, mapFields, toFields, toList, toText } from './fields.ts';
import { listBelow, merge } from './merge.ts';
import type { ComposeModel, ComposeService } from './model.ts';
import { normalizeService, toLongForm, toVariables } from './normalize.ts';
import { type ComposeFile, parseComposeFile } from './parse.ts';

export interface VariableSource {
  /** They take precedence over those of `.env`. */
  readonly shell: Variables;
  readFiles(files: readonly string[], outer: Variables): Variables;
  /** Returns the value of a variable that has none. For Compose it is empty. */
  fillUnset(name: string): string;
}

/** What a character of a service counts in the budget, each time that it is read or extended. */
const MERGE_COST = 8;
const USUAL_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

export function listDevelopmentFiles(project: Folder): readonly string[] {
  return project.list().filter((name) => /compose[.-](dev|development|local)\.ya?ml$/.test(name));
}

/** Returns the files that Docker would take, or else one for development, or the one that a store's README names. */
function findComposeFiles(project: Folder): readonly string[] {
  const readme = readReadme(project);
  const named = describesStore(readme) ? readme.matchAll(/compose -f (\S+\.ya?ml)/g) : [];
  const file = project.find(
    ...USUAL_NAMES,
    ...listDevelopmentFiles(project),
    ...USUAL_NAMES.map((name) => `docker/${name}`),
    ...[...named].map(([, path = '']) => path),
  );
  if (file === undefined) return [];
  const overrides = USUAL_NAMES.map((name) =>
    project.open(dirname(file)).name(name.replace('.', '.override.')),
  );
  return [file, project.find(...overrides) ?? []].flat();
}

/**
 * The model has no files if the project has no compose file.
 * @throws UserError if a file is invalid
 */
export function loadComposeModel(project: Folder, source: VariableSource): ComposeModel {
  const loader = new Loader(project, source);
  const settings = loader.extendScope(source.shell, ['.env']);
  const getList = (name: string, separator: string): readonly string[] | undefined =>
    (settings.get(name)?.value || undefined)?.split(separator).map((item) => item.trim());
  const files = getList('COMPOSE_FILE', ':') ?? findComposeFiles(project);
  const { services, secrets = {}, configs = {} } = loader.loadProject({ path: files }, project, settings, []);
  const main = loader.extendScope(settings, [project.open(dirname(files[0] ?? '.')).name('.env')]);
  const all = Object.entries(
    mapFields(services, (service) => resolveVariables(service as ComposeService, main)),
  );
  if (files.length > 0 && all.length === 0)
    throw badInput(
      `${files[0]}: no services; correct the file, or move it away to have the other files read`,
    );
  const active = getList('COMPOSE_PROFILES', ',') ?? [];
  const isActive = ({ profiles = [] }: ComposeService): boolean =>
    profiles.length === 0 || ['*', ...profiles].some((profile) => active.includes(profile));
  return {
    files,
    services: Object.fromEntries(all.filter(([, service]) => isActive(service))),
    inactive: Object.fromEntries(all.filter(([, service]) => !isActive(service))),
    secrets: secrets as ComposeModel['secrets'],
    configs: configs as ComposeModel['configs'],
    unset: loader.unset,
  };
}

function resolveVariables(service: ComposeService, scope: Variables): ComposeService {
  const { build } = service;
  const environment = toVariables(service.environment, scope);
  const own = Object.entries(environment).flatMap(([name, value]) =>
    value === null ? [] : [[name, { value, shown: value }] as const],
  );
  return {
    ...service,
    ...(build && { build: { ...build, args: toVariables(build.args, scope) } }),
    environment,
    envFileScope: new Map([...own, ...scope]),
  };
}

/** A parsed file, and the folder in which its relative paths begin. */
interface OpenFile extends ComposeFile {
  readonly path: string;
  readonly folder: Folder;
  readonly scope: Variables;
}

class Loader {
  readonly unset = new Set<string>();
  readonly #budget = new InputBudget(LIMITS.textFile, LIMITS.composeFiles);
  /** Many services may extend the same file. */
  readonly #parsed = new Map<string, ComposeFile & { readonly scope: Variables }>();
  readonly #project: Folder;
  readonly #source: VariableSource;

  constructor(project: Folder, source: VariableSource) {
    this.#project = project;
    this.#source = source;
  }

  extendScope(outer: Variables, files: readonly string[]): Variables {
    return new Map([...this.#source.readFiles(files, outer), ...outer]);
  }

  /** @param entry has the form of an entry of `include` */
  loadProject(entry: Fields, parent: Folder, outer: Variables, callers: readonly string[]): Fields {
    const listPaths = (key: string): readonly string[] =>
      toList(entry[key]).map((path) => parent.name(toText(path)));
    const paths = listPaths('path');
    const folder = this.#project.open(listPaths('project_directory')[0] ?? dirname(paths[0] ?? '.'));
    const scope = this.extendScope(
      outer,
      'env_file' in entry ? listPaths('env_file') : [folder.name('.env')],
    );
    let model: Fields = {};
    for (const path of paths) {
      if (callers.includes(path)) throw badInput(`${path}: includes or extends itself; remove the cycle`);
      withinLimits(path, () => requireDepth(callers.length));
      const file = this.#open(path, folder, scope);
      const { include, services, secrets, configs } = file.fields;
      for (const other of toList(include))
        model = merge(
          model,
          this.loadProject(toLongForm(other, 'path'), folder, scope, [...callers, path]),
          [],
        );
      const own = {
        services: mapFields(services, (_, name) => this.#readService(file, name, [])),
        secrets: mapFields(secrets, (secret) => readFileSource(toFields(secret), file)),
        configs: mapFields(configs, (config) => readFileSource(toFields(config), file)),
      };
      model = merge(model, own, file.resets);
    }
    return {
      ...model,
      services: mapFields(model['services'], (service) => addDefaults(toFields(service), folder, scope)),
    };
  }

  #open(path: string, folder: Folder, scope: Variables): OpenFile {
    const onUnset = (name: string): string => {
      this.unset.add(name);
      return this.#source.fillUnset(name);
    };
    const known = this.#parsed.get(path);
    const file =
      known?.scope === scope
        ? known
        : {
            ...withinLimits(path, () => parseComposeFile(this.#project, path, scope, onUnset, this.#budget)),
            scope,
          };
    this.#parsed.set(path, file);
    return { ...file, path, folder };
  }

  #readService(file: OpenFile, name: string, callers: readonly string[]): Fields {
    const { path, folder, scope, fields, resets } = file;
    const place = `${path}: ${name}`;
    if (callers.includes(place)) throw badInput(`${place} extends itself; remove the cycle`);
    const written = toFields(fields['services'])[name];
    if (written === undefined)
      throw badInput(`${path}: no service ${name}; correct the extends that names it`);
    withinLimits(path, () => {
      requireDepth(callers.length);
      this.#budget.expansion.spend(MERGE_COST * JSON.stringify(written).length);
    });
    const { extends: parent, ...own } = normalizeService(written, folder, scope);
    if (parent === undefined) return own;
    const { service, file: otherPath } = toLongForm(parent, 'service');
    const other = folder.open(toText(otherPath));
    const baseFile = otherPath === undefined ? file : this.#open(other.path, other.open('..'), scope);
    const base = this.#readService(baseFile, toText(service), [...callers, place]);
    return merge(base, own, listBelow(listBelow(resets, 'services'), name));
  }
}

function readFileSource({ file, content, environment }: Fields, { folder, scope }: OpenFile): Fields {
  if (file !== undefined) return { file: folder.name(toText(file)) };
  return { content: content === undefined ? scope.get(toText(environment))?.shown : toText(content) };
}

function addDefaults(service: Fields, folder: Folder, scope: Variables): Fields {
  const { build, links, volumes_from, network_mode, depends_on } = service;
  const implied = [
    ...toList(links),
    ...toList(volumes_from),
    ...toList(/^service:(.*)/.exec(toText(network_mode))?.[1]),
  ].map((link) => [toText(link).split(':')[0], { condition: 'service_started' }]);
  return {
    ...service,
    // That of an included file stays.
    scope: service['scope'] instanceof Map ? service['scope'] : scope,
    ...(build !== undefined && { build: { context: folder.path, ...toFields(build) } }),
    depends_on: { ...Object.fromEntries(implied), ...toFields(depends_on) },
  };
}
