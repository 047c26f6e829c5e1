import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../../tidy/repository.ts';

/** Unpacks a released version, next to the packages that it needs. @returns its program */
export function unpackReleased(folder: string, version: string): string {
  execFileSync('tar', [
    'xzf',
    join(repositoryRoot, `test/store/server/released/${version}.tar.gz`),
    '-C',
    folder,
  ]);
  symlinkSync(join(repositoryRoot, 'node_modules'), join(folder, 'node_modules'));
  return join(folder, 'program/Application');
}
