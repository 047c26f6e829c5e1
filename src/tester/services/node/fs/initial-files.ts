import { posix } from 'node:path';
import { FileTree } from './file-tree.ts';
import { Folder } from './folder.ts';
import type { ServiceFolder } from './service-folder.ts';
import { StoredFile } from './stored-file.ts';

/** The working directory of every service, which contains its code. */
export const WORKING_DIRECTORY = '/srv';

type CheckSize = (byteCount: number) => void;

const FILE_MODE = 0o644;
const FOLDER_MODE = 0o755;

/** Returns the files of a host with a blank disk: its project, its packages and `/tmp`, dated at the run's start. */
export function createInitialFiles(
  serviceFolder: ServiceFolder | undefined,
  epochMs: number,
  checkSize: CheckSize,
): FileTree {
  const tree = new FileTree(new Folder('/', FOLDER_MODE, epochMs));
  mirror(tree, addFolders(tree, WORKING_DIRECTORY), serviceFolder, checkSize);
  // Programs see their real folder in `__dirname`, and may create files next to it.
  for (const path of ['/tmp', posix.dirname(serviceFolder?.path ?? WORKING_DIRECTORY)])
    addFolders(tree, path);
  for (const packageFolder of serviceFolder?.packages ?? [])
    mirror(tree, addFolders(tree, packageFolder.path), packageFolder, checkSize);
  return tree;
}

/** Returns the folder at `path`, after creating it and its parents if they are missing. */
function addFolders(tree: FileTree, path: string): Folder {
  if (path === '/') return tree.root;
  const parent = addFolders(tree, posix.dirname(path));
  const existing = parent.get(posix.basename(path));
  if (existing instanceof Folder) return existing;
  const folder = new Folder(path, FOLDER_MODE, tree.root.createdAt);
  tree.insert(parent, posix.basename(path), folder);
  return folder;
}

/** Fills `folder` lazily with what a real folder has at `path`. */
function mirror(
  tree: FileTree,
  folder: Folder,
  source: ServiceFolder | undefined,
  checkSize: CheckSize,
  path = '',
): void {
  if (source === undefined) return;
  const { createdAt } = tree.root;
  folder.load = () => {
    for (const { name, isFolder } of source.list(path)) {
      const id = `${folder.id}/${name}`;
      const innerPath = posix.join(path, name);
      const node = isFolder
        ? new Folder(id, FOLDER_MODE, createdAt)
        : new StoredFile(id, FILE_MODE, createdAt);
      if (node instanceof Folder) mirror(tree, node, source, checkSize, innerPath);
      else node.load = () => source.read(innerPath, checkSize);
      tree.insert(folder, name, node);
    }
  };
}
