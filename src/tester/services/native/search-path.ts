/**
 * Where programs are found. A server does not get the user's PATH, since its length alone moves addresses, on which
 * a run may depend. It gets a fixed one, whose first folder has a script for each name that would otherwise lead to
 * another program than it does for the user. A link would not do: Python and many scripts find their files by the
 * path that they were started with.
 */

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join } from 'node:path';
import { quoteWord } from '../../../systems/process/command-words.ts';
import {
  isExecutable,
  listNames,
  listSearchFolders,
  listSystemFolders,
} from '../../../systems/process/find-program.ts';
import { getLauncher } from '../../../systems/process/launcher.ts';
import { listPossiblePaths, type Project, toViewPath } from './project.ts';

/** Where a program sees the folder of scripts. */
export const SCRIPTS_MOUNT = '/run/bin';

export interface SearchPath {
  /** The value of PATH in the view. */
  readonly text: string;
  /** The real folder behind `SCRIPTS_MOUNT`. */
  readonly scriptsFolder: string;
  /** The real folders that PATH and the scripts lead to. */
  readonly usedFolders: readonly string[];
}

/** Returns the PATH for a command line. It keeps the folders of the programs that the line names. */
export function createSearchPath(words: readonly string[], project: Project): SearchPath {
  const userFolders = listSearchFolders();
  const systemFolders = listSystemFolders();
  const names = listPossiblePaths(words).filter((word) => !word.includes('/'));
  const named = new Set(names.map((name) => listHolders(name, userFolders)[0]));
  const keptFolders = userFolders.filter(
    (folder) => !isAbsolute(folder) || (named.has(folder) && !systemFolders.includes(folder)),
  );
  const folders = [...keptFolders, ...systemFolders];
  const scriptsFolder = mkdtempSync(join(getLauncher().folder, 'bin'));
  const usedFolders = new Set(keptFolders);
  const found = mapNames(folders);

  /**
   * Writes a script that starts the first of the programs called `name`. A shim may look for the next one in PATH, where
   * it would find that script. So its PATH begins with a subfolder whose script leads to the next one.
   */
  function writeScript(subfolder: string, name: string, [folder, ...later]: readonly string[]): void {
    const lines = ['#!/bin/sh'];
    if (folder === undefined) lines.push(`echo ${quoteWord(`${name}: not found`)} >&2`, 'exit 127');
    else {
      if (holdsShims(folder)) {
        const next = join(subfolder, `.${name}`);
        mkdirSync(join(scriptsFolder, next));
        writeScript(next, name, later);
        lines.push(`PATH=${quoteWord(join(SCRIPTS_MOUNT, next))}:$PATH`);
      }
      lines.push(`exec ${quoteWord(toViewPath(project, join(folder, name)))} "$@"`);
      usedFolders.add(folder);
    }
    writeFileSync(join(scriptsFolder, subfolder, name), `${lines.join('\n')}\n`, { mode: 0o755 });
  }

  for (const [name, first] of mapNames(userFolders)) {
    if (first === found.get(name) && !holdsShims(first)) continue;
    const holders = listHolders(name, userFolders);
    if (isAbsolute(holders[0] ?? '')) writeScript('', name, holders);
  }
  const text = [SCRIPTS_MOUNT, ...folders.map((folder) => toViewPath(project, folder))].join(delimiter);
  return { text, scriptsFolder, usedFolders: [...usedFolders] };
}

function listHolders(name: string, folders: readonly string[]): readonly string[] {
  return folders.filter((folder) => isExecutable(join(folder, name)));
}

/** pyenv, rbenv, nodenv, asdf and mise all give their folder this name. */
function holdsShims(folder: string): boolean {
  return basename(folder) === 'shims';
}

/** Returns the first of the folders for each name in them. */
function mapNames(folders: readonly string[]): ReadonlyMap<string, string> {
  const entries = folders
    .filter(isAbsolute)
    .flatMap((folder) => listNames(folder).map((name) => [name, folder] as const));
  return new Map(entries.toReversed());
}
