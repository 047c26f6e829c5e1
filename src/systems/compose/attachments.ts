/** Gives an application the secrets, configs and single files that its container has. */
import { posix } from 'node:path';
import { isSecretPath } from '../services/load/mounts.ts';
import { type Container, findInProject } from './container.ts';
import type { Application } from './draft.ts';
import type { Folder } from './folder.ts';
import { findServerKind } from './images.ts';
import type { ComposeModel, ComposeService, FileSource } from './model/model.ts';
import { PASSWORD } from './variables.ts';

/** Adds a comment for what cannot be where the container has it. */
export function attachFiles(
  { comments }: Application,
  cwd: Folder,
  container: Container,
  { secrets = [], configs = [], volumes = [] }: ComposeService,
  model: ComposeModel,
): Pick<Application, 'files' | 'mounts'> {
  const { project } = cwd;
  const ofServers = Object.values(model.services)
    .flatMap((service) => (findServerKind(service.image ?? '') ? (service.secrets ?? []) : []))
    .map(({ source }) => source);
  const isInCwd = (target: string): boolean =>
    target.startsWith(`${container.workdir}/`) && (findInProject(container, '.') ?? cwd).path === cwd.path;
  const attached: readonly (FileSource & { readonly target: string })[] = [
    ...container.mounts
      .filter(({ source, target }) => isInCwd(target) && isTextFile(source))
      .map(({ source, target }) => ({ target, file: source.path })),
    ...configs.map(({ source, target }) => ({ target, ...model.configs[source] })),
    ...secrets.map(({ source, target }) => ({
      target,
      ...(ofServers.includes(source) ? { content: PASSWORD } : model.secrets[source]),
    })),
  ];
  const toLocal = (target: string): string => posix.relative(container.workdir, target);
  const files: Record<string, string> = {};
  const mounts: Record<string, string> = {};
  const absent = volumes
    .filter(({ type, source, target }) => {
      if (type !== 'bind') return !isInCwd(target);
      return source !== cwd.name(toLocal(target)) && attached.every((other) => other.target !== target);
    })
    .map(({ target }) => target);
  for (const { target, file, content } of attached) {
    const path = isSecretPath(target) ? target : toLocal(target);
    if (!isSecretPath(target) && !isInCwd(target)) absent.push(target);
    else if (content !== undefined) files[path] = content;
    else if (file === undefined || !isTextFile(project.open(file))) {
      files[path] = PASSWORD;
      comments.push(`${target} is made up, since the project has no text file for it.`);
    } else if (file === cwd.name(path)) delete mounts[path];
    else mounts[path] = file;
  }
  if (absent.length > 0)
    comments.push(`These paths of the container do not exist here: ${absent.join(', ')}`);
  return { files, mounts };
}

function isTextFile(file: Folder): boolean {
  const text = file.peek('.');
  return text !== '' && !/[\0\uFFFD]/.test(text);
}
