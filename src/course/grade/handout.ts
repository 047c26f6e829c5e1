/** Implements `grade --framework`: lays the node files of a student on the teacher's handout, as the course does. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { attempt } from '../../base/lib/attempt.ts';
import { joinWithAnd } from '../../base/lib/words.ts';
import { explainFileError } from '../../base/os/system-error.ts';
import { badInput } from '../../base/os/user-error.ts';
import { describeMissingFramework, listFoldersWith, type Solution } from '../solution/find-solution.ts';
import { type Files, listFiles, readSubmitted } from './submission-files.ts';

/** The folders with the framework of each assignment. At least one is set. */
export interface Handout extends Solution {
  /** What each of these folders gives to a solution. */
  readonly sources: ReadonlyMap<string, Files>;
}

const SOURCE = /\.(c|cc|cpp|cxx|h|hh|hpp|hxx|inc)$/;
const NODE_FILES = { membership: /^MP1Node\.\w+$/, store: /^MP[12]Node\.\w+$/ };
/** A handout may hold the teacher's own solution, which must not supply what a student lacks. */
const NODE_CODE = /^MP[12]Node.*\.c\w*$/;

/** @throws UserError unless `path` has the framework of one assignment, or of both */
export function findHandout(path: string): Handout {
  const folders = listFoldersWith('EmulNet.h', path);
  if (folders.length === 0)
    throw badInput(`--framework ${path} has no EmulNet.h; pass the unpacked folder that the students got`);
  const hasTable = (folder: string): boolean =>
    ['HashTable.h', 'MP2Node.h'].some((name) => existsSync(join(folder, name)));
  const stores = folders.filter(hasTable);
  const memberships = folders.filter((folder) => !hasTable(folder));
  if (stores.length > 1 || memberships.length > 1)
    throw badInput(
      `--framework ${path} has several frameworks, in ${joinWithAnd(folders)}; pass one of them`,
    );
  const drivesStore = (folder: string): boolean | undefined =>
    attempt(() => readFileSync(join(folder, 'Application.cpp')).includes('MP2Node'));
  const sources = new Map(folders.map((folder) => [folder, readFramework(folder)]));
  return { membership: memberships[0], store: stores[0] ?? memberships.find(drivesStore), sources };
}

function readFramework(folder: string): Files {
  const missing = describeMissingFramework(folder);
  if (missing !== undefined)
    throw badInput(`--framework ${folder} ${missing}; pass all files that the students got`);
  const read = (path: string): Buffer => explainFileError(path, () => readFileSync(path));
  return new Map(
    listFiles(folder)
      .filter((name) => (SOURCE.test(name) || name === 'Makefile') && !NODE_CODE.test(basename(name)))
      .map((name) => [name, read(join(folder, name))]),
  );
}

/**
 * @param root the folder of the submission
 * @throws UserError if the solution lacks the assignment of the handout
 */
export function layOnHandout(
  root: string,
  solution: Solution,
  handout: Handout,
): { readonly files: Files; readonly remarks: readonly string[]; readonly replaced: readonly string[] } {
  const codes = {
    // A solution of MP2 contains one of MP1.
    membership: solution.membership ?? (handout.store === undefined ? solution.store : undefined),
    store: solution.store,
  };
  const parts = (['membership', 'store'] as const).flatMap((assignment) => {
    const [code, framework] = [codes[assignment], handout[assignment]];
    return code === undefined || framework === undefined ? [] : [{ assignment, code, framework }];
  });
  if (parts.length === 0) throw badInput(`${root} has no MP2Node.cpp, which the handout is for`);
  const files = new Map<string, Buffer>();
  const leftOut = new Set<string>();
  const replaced = new Set<string>();
  for (const { assignment, code, framework } of parts) {
    const folder = parts.length === 1 ? '' : { membership: 'mp1', store: 'mp2' }[assignment];
    const sources = must(handout.sources.get(framework), 'the sources of a handout');
    for (const [name, content] of sources) {
      files.set(join(folder, name), content);
      if (!NODE_FILES[assignment].test(name) && isEdited(join(code, name), content)) replaced.add(name);
    }
    for (const name of readdirSync(code).filter((name) => SOURCE.test(name)))
      if (NODE_FILES[assignment].test(name))
        files.set(join(folder, name), readInside(root, join(code, name)));
      else if (!existsSync(join(framework, name))) leftOut.add(name);
  }
  const remark = `only the node files are laid on the handout, and not ${joinWithAnd([...leftOut])}`;
  return { files, remarks: leftOut.size > 0 ? [remark] : [], replaced: [...replaced] };
}

/** Other line ends are no edit. */
function isEdited(path: string, original: Buffer): boolean {
  const toText = (content: Buffer): string => content.toString('latin1').replaceAll('\r', '');
  return attempt(() => statSync(path).isFile() && toText(readFileSync(path)) !== toText(original)) ?? false;
}

/** A copy of a link's target would show the compiler a file that it may not read. */
function readInside(root: string, path: string): Buffer {
  if (!attempt(() => realpathSync(path).startsWith(realpathSync(root) + sep)))
    throw badInput(`${path} is a link that leads out of the submission; hand in the file itself`);
  return readSubmitted(path, () => readFileSync(path));
}
