import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CommandResult } from '../cli/application.ts';
import { repositoryRoot } from '../tidy/repository.ts';

/** The user's settings of npm, with the certificates that `run-tests.sh` has put aside. */
export const NPM_ENVIRONMENT = { NODE_EXTRA_CA_CERTS: process.env['REGISTRY_CA_CERTS'], ...process.env };

/** Somebody's own project, with the package installed from the file that `make pack` leaves. */
export class InstalledPackage {
  readonly folder = mkdtempSync(join(tmpdir(), 'orrery-project-'));
  readonly command = join(this.folder, 'node_modules/.bin/orrery');

  constructor(dependencies: Readonly<Record<string, string>> = {}) {
    const packed = readFileSync(join(repositoryRoot, 'dist/.packed'), 'utf8').trim();
    this.write('package.json', JSON.stringify({ private: true, type: 'module', dependencies }));
    execFileSync(
      'npm',
      ['install', '--no-audit', '--no-fund', '--silent', join(repositoryRoot, 'dist', packed)],
      {
        cwd: this.folder,
        env: NPM_ENVIRONMENT,
      },
    );
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.folder, name), text);
  }

  /** Runs the package's command as `npx orrery` does, or another program. */
  run(words: readonly string[], program = this.command, input = ''): CommandResult {
    const { PATH = '' } = process.env;
    const options = { cwd: this.folder, env: { PATH }, encoding: 'utf8', timeout: 300_000, input } as const;
    const { status, stdout, stderr } = spawnSync(program, words, options);
    return { status, stdout, stderr };
  }

  /** Names of all installed packages, scopes included. */
  packages(): readonly string[] {
    const modules = join(this.folder, 'node_modules');
    const names = readdirSync(modules).filter((name) => !name.startsWith('.'));
    return names.flatMap((name) =>
      name.startsWith('@') ? readdirSync(join(modules, name)).map((one) => `${name}/${one}`) : [name],
    );
  }

  /** Unit: bytes. A file with several hard links counts once. */
  size(): number {
    const files = readdirSync(join(this.folder, 'node_modules'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => statSync(join(parentPath, name)));
    return [...new Map(files.map(({ ino, size }) => [ino, size])).values()].reduce(
      (sum, size) => sum + size,
      0,
    );
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
