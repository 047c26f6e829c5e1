/** Reads the commands that a project's README shows. */
import { posix } from 'node:path';
import { findBuilt, findGoBinary } from '../built-programs.ts';
import type { Folder } from '../folder.ts';
import { readGoStack } from '../stacks/go.ts';

const INTRODUCTION_LENGTH = 1500;
const MAX_LINE_LENGTH = 2000;
/** A line that runs a program of the project. A folder, a file to compile, or a path before a dash belongs to a list of files. */
export const LAUNCH =
  /^(\w+=\S* )*(\.{0,2}[\w-]*\/[\w./-]+(?<!\/|\.(?:go|rs|java|[ch]|[ch]pp|cc))(?! +[-–—←] )( |$)|(?!\S+ -m (?:pip|venv) )(java|python3?|node|ruby|dotnet|go run|cargo run) )/;
export const CLIENT = /^(?:(?! --?(?!jar |cp |m |bin |release )).)*?(client|cli(?![a-z])|ctl\b|repl\b)/i;

export function readReadme(project: Folder): string {
  return project.peek(project.list().find((name) => /^readme(\.(md|txt|rst))?$/i.test(name)) ?? 'README.md');
}

/** Further down, the README of an application may mention a store that it uses, or the licence under which it is distributed. */
export function describesStore(readme: string): boolean {
  const introduction = readme.replace(/https?:\S+/g, '').slice(0, INTRODUCTION_LENGTH);
  return (
    /key[-/ ]?value|kv\b|\bkv|\braft\b|paxos/i.test(introduction) &&
    /distributed(?!\s+(?:under|in the hope|on an .AS IS))|replica|\braft\b|paxos/i.test(readme)
  );
}

/** Returns the code below each heading, without prompts and comments. An empty line ends a block. */
export function listCodeSections(readme: string): readonly (readonly string[])[] {
  const sections: string[][] = [[]];
  let isFenced = false;
  // A body of JSON often spans several lines.
  const joined = readme
    .replace(/\\\r?\n\s*/g, ' ')
    .replace(/'\{[^'`]{0,1000}\}'/g, (json) => json.replace(/\s+/g, ' '));
  for (const line of joined.split(/\r?\n/).filter(({ length }) => length <= MAX_LINE_LENGTH)) {
    const isFence = /^\s*(```|~~~)[^`]*$/.test(line);
    if (isFence) isFenced = !isFenced;
    if (!isFenced && /^#{1,3} /.test(line)) sections.push([]);
    const isCode = !isFence && (isFenced || /^( {4}|\t)[^`]*$/.test(line));
    const code = isCode ? [line] : [...[...line.matchAll(/`([^`]+)`/g)].map(([, text = '']) => text), ''];
    sections
      .at(-1)
      ?.push(
        ...code.map((text) => text.replace(/^\s*([$%] |[\w.:-]*>+ )|(^|\s)(#|\/\/ |-> |→).*/g, '').trim()),
      );
  }
  return sections;
}

/**
 * Replaces `go run` and `cargo run` by the programs that they would build.
 * @param root how the text can name the project's folder
 */
export function useBuiltPrograms(
  text: string,
  project: Folder,
  root = '.',
): { readonly text: string; readonly missingSteps: readonly string[] } {
  const missingSteps: string[] = [];
  const use = (path: string | undefined, usualPath: string, steps: readonly string[]): string => {
    if (path === undefined) missingSteps.push(...steps);
    return `${root}/${path ?? usualPath}`;
  };
  const go = text.includes('go run') ? readGoStack(project) : undefined;
  const built = text
    .replace(/\bgo run (?:-race )?(\S+)( \S+\.go)*/g, (command, path: string) => {
      const binary = go?.adapt(`go run ${path}`);
      if (go === undefined || binary === undefined) return command;
      const found =
        findBuilt(project, posix.basename(binary)) ??
        findGoBinary(project, path.endsWith('.go') ? posix.dirname(path) : path);
      return use(found, binary, go.listMissingSteps(binary));
    })
    .replace(/\bcargo run(?: (?:--release|--quiet|-q|(?:--bin|-p) \S+))*(?: --(?= ))?/g, (command) => {
      const [, name = ''] =
        /.*(?:--bin|-p) (\S+)/.exec(command) ?? /^name *= *"(.+)"/m.exec(project.peek('Cargo.toml')) ?? [];
      return use(findBuilt(project, name), `target/release/${name}`, ['cargo build --release']);
    });
  return { text: built, missingSteps };
}

/** Returns the folder in which a README means `./program` to be typed. */
export function findWorkingFolder(text: string, project: Folder): string {
  const name = /(?:^|[;&] |^(?:\w+=\S* )+)\.\/([\w.-]+)(?: |$)/m.exec(text)?.[1];
  const path = name === undefined || /\bcd /.test(text) ? undefined : findBuilt(project, name);
  return path === undefined ? '.' : project.open(path).name('..');
}
