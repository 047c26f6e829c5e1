/** Finds the lines and functions of the project in a compiled program. */
import { basename } from 'node:path';
import { memoize } from '../../../../base/lib/memoize.ts';
import { type CodeUnit, recordUnit } from '../../../../runner/search/pool/code-facts.ts';
import type { Project } from '../project.ts';
import {
  type CodeFrame,
  type CodeSection,
  readFrames,
  readStatements,
  readSymbols,
  type Statement,
} from './binutils.ts';
import { createRelocator, listCompiledSources, type OwnSource, readOwnSource } from './own-sources.ts';

/** The groups are the type of the receiver, and the name. */
const GO_FUNCTION = /^func\s*(?:\((?:\w+\s+)?\*?(\w+)[^)]*\)\s*)?([\p{L}\w]+)/u;

type Definition = Pick<CodeUnit, 'file' | 'line' | 'name'>;

/** Returns, by address, the units that have run when a thread gets there. */
export function readLineTable(
  program: string,
  text: CodeSection,
  project: Project,
): ReadonlyMap<number, readonly CodeUnit[]> {
  const files = listCompiledSources(project);
  const statements = readStatements(program, text, new Set(files.map((file) => basename(file))));
  // addr2line 2.40 cannot read the DWARF 5 of Go, whose functions are easy to find in the source.
  const isGo = ({ path }: Statement): boolean => path.endsWith('.go');
  const frames = readFrames(
    program,
    statements.filter((one) => !isGo(one)).map(({ address }) => address),
  );
  const allFrames = [...frames.values()].flat();
  const goMain = statements.some(isGo) ? readSymbols(program, 'all', ['main.main'])[0] : undefined;
  const main =
    statements.find(({ address }) => address === goMain) ??
    allFrames.find(({ name }) => /^(\w+::)?main$/.test(name));
  const paths = [...new Set(allFrames.map(({ path }) => path))];
  // A library has no `main`, and that of a program may lie among its tests.
  const endsLikeOwn = (path: string): boolean =>
    /\.c\w*$/.test(path) && files.some((file) => path.endsWith(file.slice(project.root.length)));
  const relocate = createRelocator(project, files, main?.path ?? paths.find(endsLikeOwn));
  const getSource = memoize((path: string) => readOwnSource(project, relocate(path)));
  const listPaths = memoize((name: string) => paths.filter((path) => basename(path) === name));
  const getDefinition = memoize(
    (frame: CodeFrame) => findDefinition(getSource(frame.path), frame),
    ({ name, path }) => `${path} ${name}`,
  );
  const define = (statement: Statement): readonly Definition[] => {
    const around = frames.get(statement.address) ?? [];
    const name = basename(statement.path);
    // A statement without an instruction of its own shares the address of the next, which may be in another file.
    const onlyPath = listPaths(name).length === 1 ? listPaths(name)[0] : undefined;
    const path = isGo(statement)
      ? statement.path
      : (onlyPath ?? around.find((one) => basename(one.path) === name)?.path);
    const source = path === undefined ? undefined : getSource(path);
    if (source === undefined || statement.line > source.lines.length) return [];
    const functions = isGo(statement)
      ? findGoFunction(source, statement.line)
      : around.flatMap(getDefinition);
    return [{ file: source.file, line: statement.line }, ...functions];
  };
  const table = new Map<number, readonly CodeUnit[]>();
  for (const statement of statements)
    for (const definition of define(statement))
      table.set(statement.address, [
        ...(table.get(statement.address) ?? []),
        recordUnit({ ...definition, hasRun: false }),
      ]);
  return table;
}

function findGoFunction({ file, lines }: OwnSource, inner: number): readonly Definition[] {
  for (let line = inner; line > 0 && !/^var\b/.test(lines[line - 1] ?? ''); line -= 1) {
    const [, receiver, name] = GO_FUNCTION.exec(lines[line - 1] ?? '') ?? [];
    if (name !== undefined) return [{ file, line, name: receiver ? `${receiver}.${name}` : name }];
  }
  return [];
}

/**
 * Looks for the name at or above the function's first line of code. So all inlined copies and all instances of a template
 * are one function, and closures and what the compiler has written are none.
 */
function findDefinition(source: OwnSource | undefined, frame: CodeFrame): readonly Definition[] {
  const name = shortenName(frame.name);
  const word = /(?:^|::)(~?\w+)$/.exec(name)?.[1];
  if (source === undefined || word === undefined) return [];
  const head = new RegExp(frame.path.endsWith('.rs') ? `\\bfn ${word}\\b` : `(?<![\\w~.])${word}\\s*\\(`);
  for (let line = frame.line; line > 0; line -= 1)
    if (head.test(source.lines[line - 1] ?? '')) return [{ file: source.file, line, name }];
  return [];
}

/** Turns `bool kv::Log<int>::add(int) const` and `<kv::Log as kv::Store>::add` into `Log::add`, and `add.part.0` into `add`. */
function shortenName(demangled: string): string {
  const brackets = /<[^<>]*>|\([^()]*\)( const)?( &+)?| ?\[[^[\]]*\]/g;
  let name = demangled.replace(/^<([\w:]+)/, '$1<');
  while (name.search(brackets) >= 0) name = name.replace(brackets, '');
  return name
    .replace(/^.* |\..*$|::h[\da-f]{16}$/g, '')
    .split('::')
    .filter(Boolean)
    .slice(-2)
    .join('::');
}
