/** Gives an application the paths that its container has: its code, volumes, secrets and configs. */

import { posix } from 'node:path';
import { isWithin } from '../../base/os/is-within.ts';
import { PASSWORD } from '../services/load/hide-secret.ts';
import { isSecretPath } from '../services/load/mounts.ts';
import { isMountable } from '../services/native/mount-points.ts';
import { findProject } from '../services/native/project.ts';
import { type Container, findInProject, translatePaths } from './container.ts';
import type { Application } from './draft.ts';
import type { Folder } from './folder.ts';
import { findServerKind } from './images.ts';
import type { ComposeModel, ComposeService, FileSource } from './model/model.ts';

interface AttachedFile extends FileSource {
  readonly target: string;
}

export function listAttachedFiles(
  { secrets = [], configs = [] }: ComposeService,
  model: ComposeModel,
): readonly AttachedFile[] {
  const ofServers = Object.values(model.services)
    .flatMap((service) => (findServerKind(service.image ?? '') ? (service.secrets ?? []) : []))
    .map(({ source }) => source);
  return [
    ...configs.map(({ source, target }) => ({ target, ...model.configs[source] })),
    ...secrets.map(({ source, target }) => ({
      target,
      ...(ofServers.includes(source) ? { content: PASSWORD } : model.secrets[source]),
    })),
  ];
}

/** What cannot be where the container has it gets a comment, and a variable that names it gets the project's path. */
export function withContainerPaths(
  application: Application,
  cwd: Folder,
  container: Container,
  attached: readonly AttachedFile[] = [],
): Application {
  const paths = new ContainerPaths(cwd, container);
  // Outer paths come first.
  const targets = [...new Set(container.mounts.map(({ target }) => target))].sort();
  for (const target of [container.workdir, ...targets].sort()) paths.addCopy(target);
  for (const file of attached) paths.addFile(file);
  for (const target of container.volumes) paths.addVolume(target);
  const env = new Map(application.env);
  for (const [name, value] of container.env)
    if (value.startsWith('/') && env.get(name) === value && !paths.has(value))
      env.set(name, translatePaths(value, container, cwd));
  const { files, mounts, volumes, absent, madeUp } = paths;
  const comments = [...application.comments];
  if (madeUp.length > 0) comments.push(`Made up, since the project has no text file: ${madeUp.join(', ')}`);
  if (absent.size > 0) comments.push(`Not at the paths that the container has: ${[...absent].join(', ')}`);
  return { ...application, comments, env, files: { ...files, ...application.files }, mounts, volumes };
}

class ContainerPaths {
  readonly files: Record<string, string> = {};
  readonly mounts: Record<string, string> = {};
  readonly volumes: string[] = [];
  readonly absent = new Set<string>();
  readonly madeUp: string[] = [];
  readonly #cwd: Folder;
  readonly #container: Container;

  constructor(cwd: Folder, container: Container) {
    this.#cwd = cwd;
    this.#container = container;
  }

  has(path: string): boolean {
    const isBelow = (folder: string): boolean => isWithin(path, folder);
    return this.#taken.some(isBelow) && ![...this.absent].some(isBelow);
  }

  addCopy(target: string): void {
    const { workdir } = this.#container;
    const source = findInProject(this.#container, target) ?? (target === workdir ? this.#cwd : undefined);
    if (source === undefined || target === '/' || target.startsWith('/stage/')) return;
    // The machine's own files, such as /etc/localtime, are there anyway.
    if (source.locate('.') === target || this.#findSource(target) === source.path) return;
    if (this.#isInCwd(target) && isTextFile(source)) this.mounts[this.#toLocal(target)] = source.path;
    else if (source.path.startsWith('../..')) this.absent.add(target);
    else this.#mount(target, source.path);
  }

  addFile({ target, file, content }: AttachedFile): void {
    const { project } = this.#cwd;
    const copy = this.#isInCwd(target) ? this.#toLocal(target) : [target].find(isSecretPath);
    if (file !== undefined && this.#findSource(target) === file) return;
    if (file !== undefined && isTextFile(project.open(file))) {
      if (copy === undefined) this.#mount(target, file);
      else this.mounts[copy] = file;
      return;
    }
    if (content === undefined) this.madeUp.push(target);
    const path = copy ?? `.configs${target}`;
    this.files[path] = content ?? PASSWORD;
    if (copy === undefined) this.#mount(target, this.#cwd.name(path));
  }

  addVolume(target: string): void {
    const source = this.#findSource(target);
    if (source === undefined) {
      if (this.#isFree(target)) this.volumes.push(target);
      else if (!this.has(target) && target !== '/tmp') this.absent.add(target);
    } else if (!this.#cwd.project.hasFolder(source) && posix.basename(target) !== 'node_modules')
      this.files[`${posix.relative(this.#cwd.path, source)}/.volume`] = '';
  }

  get #taken(): readonly string[] {
    return [...Object.keys(this.mounts).filter(posix.isAbsolute), ...this.volumes];
  }

  #isFree(target: string): boolean {
    return isMountable(target, this.#taken, findProject(this.#cwd.locate('.'), []).root);
  }

  #mount(target: string, source: string): void {
    if (this.#isFree(target)) this.mounts[target] = source;
    else this.absent.add(target);
  }

  /** Returns the path of the project that a program finds there so far. */
  #findSource(target: string): string | undefined {
    if (this.#isInCwd(target)) return this.#cwd.name(this.#toLocal(target));
    const [path, source = ''] = Object.entries(this.mounts).find(([other]) => isWithin(target, other)) ?? [];
    return path && posix.join(source, posix.relative(path, target));
  }

  #isInCwd(target: string): boolean {
    const working = findInProject(this.#container, '.') ?? this.#cwd;
    return target.startsWith(`${this.#container.workdir}/`) && working.path === this.#cwd.path;
  }

  #toLocal(target: string): string {
    return posix.relative(this.#container.workdir, target);
  }
}

function isTextFile(file: Folder): boolean {
  const text = file.peek('.');
  return text !== '' && !/[\0\uFFFD]/.test(text);
}
