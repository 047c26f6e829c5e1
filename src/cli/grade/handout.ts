/** Implements `grade --framework`: lays the node files of a student on the teacher's handout, as the course does. */
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { joinWithAnd } from '../../base/lib/words.ts';
import { explainFileError } from '../../base/os/system-error.ts';
import { badInput } from '../../base/os/user-error.ts';
import { listFrameworkFolders, type Solution } from '../../systems/course/find-solution.ts';
import { type Files, listFiles } from './submission-files.ts';

/** The folders with the framework of each assignment. At least one is set. */
export type Handout = Solution;

const SOURCE = /\.(c|cc|cpp|cxx|h|hh|hpp|hxx|inc)$/;
const NODE_FILES = { membership: /^MP1Node\.\w+$/, store: /^MP[12]Node\.\w+$/ };
/** A handout may hold the teacher's own solution, which must not supply what a student lacks. */
const NODE_CODE = /^MP[12]Node.*\.c\w*$/;

/** @throws UserError unless `path` has the framework of one assignment, or of both */
export function findHandout(path: string): Handout {
  const folders = listFrameworkFolders(path);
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
  return { membership: memberships[0], store: stores[0] ?? memberships.find(drivesStore) };
}

/**
 * @param root the folder of the submission
 * @throws UserError if the solution lacks the assignment of the handout
 */
export function layOnHandout(
  root: string,
  solution: Solution,
  handout: Handout,
): { readonly files: Files; readonly remarks: readonly string[] } {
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
  for (const { assignment, code, framework } of parts) {
    const folder = parts.length === 1 ? '' : { membership: 'mp1', store: 'mp2' }[assignment];
    for (const name of listFiles(framework))
      if ((SOURCE.test(name) || name === 'Makefile') && !NODE_CODE.test(basename(name)))
        files.set(join(folder, name), read(join(framework, name)));
    for (const name of readdirSync(code).filter((name) => SOURCE.test(name)))
      if (NODE_FILES[assignment].test(name))
        files.set(join(folder, name), readInside(root, join(code, name)));
      else if (!existsSync(join(framework, name))) leftOut.add(name);
  }
  const remark = `only the node files are laid on the handout, and not ${joinWithAnd([...leftOut])}`;
  return { files, remarks: leftOut.size > 0 ? [remark] : [] };
}

/** A copy of a link's target would show the compiler a file that it may not read. */
function readInside(root: string, path: string): Buffer {
  if (!attempt(() => realpathSync(path).startsWith(realpathSync(root) + sep)))
    throw badInput(`${path} is a link that leads out of the submission; hand in the file itself`);
  return read(path);
}

function read(path: string): Buffer {
  return explainFileError(path, () => readFileSync(path));
}
