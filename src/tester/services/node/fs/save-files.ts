import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { must } from '../../../../base/lib/assert.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { readChanges } from './file-change.ts';
import { Folder, type TreeNode } from './folder.ts';
import { HostFiles } from './host-files.ts';
import { createInitialFiles } from './initial-files.ts';

/** Implements `ProgramInspector.saveFiles` for the files in memory. */
export function saveFiles(
  { kernel, serviceFolder, loop }: ServiceProcess,
  target: string,
  entries?: readonly unknown[],
): void {
  const current = entries === undefined ? HostFiles.find(kernel)?.tree : undefined;
  const tree = current ?? createInitialFiles(serviceFolder, loop.node.epochMs, () => {});
  if (current === undefined)
    for (const change of readChanges(entries ?? kernel.disk.saved)) tree.apply(change);
  saveNode(tree.root, target);
}

/** Omits the files of the project that the service has not used. */
function saveNode(node: TreeNode, path: string): void {
  if (node instanceof Folder) {
    if (typeof node.id === 'number') mkdirSync(path, { recursive: true, mode: 0o700 });
    if (node.load === undefined)
      for (const name of node.names) saveNode(must(node.get(name), 'an entry'), join(path, name));
  } else if (typeof node.id === 'number' || node.load === undefined || node.changedAt !== node.createdAt) {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeFileSync(path, node.read(), { mode: 0o600 });
  }
}
