/** Finds what the user has built here, for commands that name a compiler or a file that only an image has. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import type { Container } from './container.ts';
import type { Folder } from './folder.ts';
import { isInstalled } from './shell-line.ts';

const OUTPUT_FOLDERS = [
  '.',
  'bin',
  'build',
  'build/bin',
  'build/libs',
  'target/release',
  'target/debug',
  'target',
];

/** Returns the path of the program or jar with this name, in which `*` stands for any text. */
export function findBuilt(folder: Folder, name: string): string | undefined {
  const [head = '', tail] = name.split('*');
  const fits = (file: string): boolean =>
    tail === undefined
      ? file === name
      : file.startsWith(head) && file.endsWith(tail) && !/^original-|-plain\./.test(file);
  return listOutputs(folder).find(
    (path) => fits(posix.basename(path)) && (path.endsWith('.jar') || folder.isExecutable(path)),
  );
}

/** Finds the binary of a main package under any name. For its stack traces, it has the paths of its source files. */
export function findGoBinary(folder: Folder, mainPackage: string): string | undefined {
  const source = folder.open(mainPackage);
  const marks = source
    .list()
    .filter((file) => file.endsWith('.go') && /^func main\(/m.test(source.peek(file)))
    .map((file) => `${source.path === '.' ? source.locate(file) : `/${source.name(file)}`}\0`);
  return listOutputs(folder).find((path) => {
    const bytes = folder.isExecutable(path) ? attempt(() => readFileSync(folder.locate(path))) : undefined;
    return marks.some((mark) => bytes?.includes(mark));
  });
}

function listOutputs(folder: Folder): readonly string[] {
  return [...OUTPUT_FOLDERS, ...folder.listSourceFolders()].flatMap((path) =>
    folder
      .open(path)
      .list()
      .map((file) => posix.join(path, file)),
  );
}

/** Makes a line start the program that its Dockerfile builds, and lists the steps of that build if it is missing. */
export function useImageProgram(
  line: string,
  { builds, mounts }: Container,
  folder: Folder,
): { readonly line: string; readonly missingSteps: readonly string[] } {
  const program = (/^java .*?-jar (\S+)/.exec(line) ?? /^[\w./-]+(?= |$)/.exec(line))?.at(-1) ?? '';
  const replaceBy = (text: string, missingSteps: readonly string[] = []) => ({
    line: line.replace(program, () => text),
    missingSteps,
  });
  if (program === '' || (/[./]/.test(program) && folder.hasFile(program))) return replaceBy(program);
  const copied = mounts.findLast(
    ({ target, source }) => posix.basename(target) === posix.basename(program) && !source.hasFolder('.'),
  );
  const name = posix.basename(copied?.source.path ?? program);
  const goBuilds = builds.filter((step) => /\bgo build /.test(step));
  const named = goBuilds.find((step) => posix.basename(/ -o[ =](\S+)/.exec(step)?.[1] ?? '') === name);
  if (
    named === undefined &&
    copied === undefined &&
    !/[./]/.test(program) &&
    (isInstalled(program) || builds.length === 0)
  )
    return replaceBy(program);
  const built = findBuilt(folder, name);
  if (built !== undefined) return replaceBy(`./${built}`);
  // The stack of Go turns this into a binary, and the step that builds it.
  if (named !== undefined)
    return replaceBy(
      `go run ${/ ([\w.][\w./*-]*)$/.exec(named.replace(/ -o[ =]\S+/, '').replace(' build', ''))?.[1] ?? '.'}`,
    );
  return replaceBy(program, folder.hasFile('go.mod') || !(copied || /[./]/.test(program)) ? [] : builds);
}
