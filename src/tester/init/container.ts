/** Reads how a Dockerfile starts its program, and translates the paths of a container to those of the project. */
import { posix } from 'node:path';
import { DockerfileParser, Env, From, type Instruction } from 'dockerfile-ast';
import { tryParseJson } from '../../base/lib/json.ts';
import { interpolate, type LookUp } from '../services/load/interpolate.ts';
import type { Folder } from './folder.ts';
import { BUILD_COMMAND, joinWords } from './shell-line.ts';

/** A file or folder of the project, and where a container has it. */
export interface Mount {
  readonly source: Folder;
  readonly target: string;
}

export interface Container {
  readonly image: string;
  /** Lines for a shell. The second is appended to the first. */
  readonly entrypoint: string;
  readonly command: string;
  readonly workdir: string;
  readonly env: ReadonlyMap<string, string>;
  readonly port: number | undefined;
  readonly mounts: readonly Mount[];
  readonly volumes: readonly string[];
  /** The commands with which the stages of its Dockerfile compile the project. */
  readonly builds: readonly string[];
}

export const EMPTY_CONTAINER: Container = {
  image: '',
  entrypoint: '',
  command: '',
  workdir: '/',
  env: new Map(),
  port: undefined,
  mounts: [],
  volumes: [],
  builds: [],
};

/** Variables that describe the image or its build, and not the application. */
const IMAGE_VARIABLE =
  /^((GEM_|LD_LIBRARY_)?PATH|(JAVA_|GEM_|PNPM_|CARGO_)?HOME|LANG|LC_.*|VIRTUAL_ENV|DEBIAN_.*|PYTHON(?!PATH)[A-Z]+|(PIP|POETRY|UV|NPM|YARN|BUNDLE|CGO)_.*|GO[A-Z\d]+|LD_PRELOAD)$/;

interface BuildOptions {
  /** The stage to read; by default the last. */
  readonly target?: string;
  readonly args?: Readonly<Record<string, string | null>>;
}

interface Build {
  /** The folder from which the Dockerfile copies. */
  readonly context: Folder;
  readonly stages: ReadonlyMap<string, Container>;
  readonly lookUp: LookUp;
}

export function readDockerfile(
  text: string,
  context: Folder,
  { target, args = {} }: BuildOptions = {},
): Container {
  const stages = new Map<string, Container>();
  const variables = new Map<string, string>();
  const lookUp: LookUp = (name) => variables.get(name);
  let stage = '';
  for (const instruction of DockerfileParser.parse(text).getInstructions()) {
    const container = stages.get(stage);
    if (instruction instanceof From) {
      const image = interpolate(instruction.getImage() ?? '', lookUp);
      stage = instruction.getBuildStage()?.toLowerCase() ?? `${stages.size}`;
      stages.set(stage, stages.get(image.toLowerCase()) ?? { ...EMPTY_CONTAINER, image });
    } else if (instruction instanceof Env || instruction.getKeyword() === 'ARG') {
      const env = new Map(container?.env);
      for (const property of (instruction as Env).getProperties()) {
        const name = property.getName();
        const given = instruction instanceof Env ? undefined : args[name];
        const value = given ?? interpolate(property.getValue() ?? '', lookUp);
        if (value === '') continue;
        variables.set(name, value);
        if (instruction instanceof Env && !IMAGE_VARIABLE.test(name)) env.set(name, value);
      }
      if (container !== undefined) stages.set(stage, { ...container, env });
    } else if (container !== undefined)
      stages.set(stage, apply(container, instruction, { context, stages, lookUp }));
  }
  const builds = [...new Set([...stages.values()].flatMap((one) => one.builds))];
  return withWorkdirSource({ ...(stages.get(target?.toLowerCase() || stage) ?? EMPTY_CONTAINER), builds });
}

/** After `COPY api/src ./src`, the working directory stands for `api`. */
function withWorkdirSource(container: Container): Container {
  const { mounts, workdir } = container;
  const part = mounts.find(
    ({ source, target }) =>
      source.path !== '.' && source.hasFolder('.') && target === `${workdir}/${posix.basename(source.path)}`,
  );
  if (part === undefined || findInProject(container, '.') !== undefined) return container;
  return { ...container, mounts: [{ source: part.source.open('..'), target: workdir }, ...mounts] };
}

function apply(
  container: Container,
  instruction: Instruction,
  { context, stages, lookUp }: Build,
): Container {
  const list = readList(instruction);
  const line = list === undefined ? (instruction.getArgumentsContent() ?? '') : joinWords(list);
  const words = (list ?? instruction.getArguments().map((word) => word.getValue())).map((word) =>
    interpolate(word, lookUp),
  );
  switch (instruction.getKeyword()) {
    case 'CMD':
      return { ...container, command: line };
    case 'ENTRYPOINT':
      return { ...container, entrypoint: line };
    case 'RUN': {
      const steps = line
        .replace(/\s+/g, ' ')
        .split(/&&|;/)
        .map((step) => step.trim());
      return {
        ...container,
        builds: [...container.builds, ...steps.filter((step) => BUILD_COMMAND.test(step))],
      };
    }
    case 'WORKDIR':
      return { ...container, workdir: posix.resolve(container.workdir, words.join(' ')) };
    case 'EXPOSE':
      return { ...container, port: container.port ?? (Number.parseInt(words[0] ?? '', 10) || undefined) };
    case 'VOLUME':
      return {
        ...container,
        volumes: [...container.volumes, ...words.map((word) => posix.resolve('/', word))],
      };
    case 'ADD':
    case 'COPY': {
      const from = /\s--from=(\S+)/.exec(instruction.getTextContent())?.[1]?.toLowerCase();
      const origin =
        from === undefined
          ? [{ source: context, target: '/' }]
          : ((stages.get(from) ?? [...stages.values()][Number(from)])?.mounts ?? []);
      const destination = words.at(-1) ?? '';
      const mounts = words.slice(0, -1).flatMap((path) =>
        listCopied(origin, posix.resolve('/', path)).map(({ source, target }) => {
          const isFile = source.hasFile('.') || (from === undefined && !source.hasFolder('.'));
          const isInto = target === '' && isFile && /(^\.|\/)$/.test(destination);
          return {
            source,
            target: posix.resolve(container.workdir, destination, isInto ? posix.basename(path) : target),
          };
        }),
      );
      // What a stage has compiled lies anywhere, and still comes from the project.
      if (mounts.length === 0)
        mounts.push(...origin.map(({ source }) => ({ source, target: `/stage/${from}` })));
      return { ...container, mounts: [...container.mounts, ...mounts] };
    }
    default:
      return container;
  }
}

/** Returns the parts of the project at and below a path of a stage, with targets that are relative to that path. */
function listCopied(mounts: readonly Mount[], path: string): readonly Mount[] {
  return mounts.flatMap(({ source, target }) => {
    const [inside, below] = [posix.relative(target, path), posix.relative(path, target)];
    if (!inside.startsWith('..')) return [{ source: source.open(inside), target: '' }];
    return below.startsWith('..') ? [] : [{ source, target: below }];
  });
}

/** Returns the arguments of an instruction in the exec form, `["a", "b"]`. */
function readList(instruction: Instruction): readonly string[] | undefined {
  // As for Docker, whatever is not JSON is in the shell form.
  const list = tryParseJson(instruction.getArgumentsContent() ?? '');
  return Array.isArray(list) ? list.map(String) : undefined;
}

/** Returns what the project has at a path of the container. Later mounts hide earlier ones. */
export function findInProject({ mounts, workdir }: Container, path: string): Folder | undefined {
  return mounts
    .map(({ source, target }) => ({ source, rest: posix.relative(target, posix.resolve(workdir, path)) }))
    .flatMap(({ source, rest }) => (rest.startsWith('..') ? [] : [source.open(rest)]))
    .findLast((found) => found.hasFile('.') || found.hasFolder('.'));
}

/** Rewrites the paths of a container in a command or variable, for a program that starts in `cwd`. */
export function translatePaths(text: string, container: Container, cwd: Folder): string {
  return text.replace(/(?<=^|[\s='"])[\w./-]*[./][\w./-]*(?=$|[\s;'"])/g, (path) => {
    if (!path.startsWith('/') && (cwd.hasFile(path) || cwd.hasFolder(path))) return path;
    const found = findInProject(container, path) ?? findInProject(container, `/usr/local/bin/${path}`);
    if (found?.hasFile('.')) return `./${posix.relative(cwd.locate('.'), found.locate('.'))}`;
    const { workdir } = container;
    if (found !== undefined && /^\/./.test(path))
      return `./${posix.relative(cwd.locate('.'), found.locate('.'))}`;
    return `${path}/`.startsWith(`${workdir}/`) ? `.${path.slice(workdir.length)}` : path;
  });
}
