import { spawn } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { application, SHORT_RUNS, testcases } from '../cli/application.ts';
import { repositoryRoot } from '../tidy/repository.ts';

/** What a script has printed, and how it ended. */
export interface Printed {
  readonly text: string;
  /** On standard error: progress, which is another each time, and what went wrong. */
  readonly complaints: string;
  readonly status: number | null;
}

/**
 * In front of the programs that pages call: the package is there already, which test/package installs for real, and make only
 * tells whether it could.
 */
const PROGRAMS = {
  npm: '[ "$1" = install ]',
  // Like npx, it also finds the project's programs from a subfolder.
  // Without its default time limit, `explain` ends after the same runs on a busy machine as on an idle one.
  npx: `case "$*" in *--time*) ;; 'orrery explain '*) set -- "$@" --time 1h ;; esac
program=$1; shift; [ -d node_modules ] && top=. || top=..; exec "$top/node_modules/.bin/$program" "$@"`,
  make: `PATH=\${PATH#*:} exec make --dry-run --directory='${repositoryRoot}' "$@" >/dev/null`,
};
/** Ports that pages name: of the controller, and of nodes. */
const PORT = /\b(127\.0\.0\.1|localhost):50(\d\d)\b/g;

/** Somebody who follows a page in a folder of their own: writes its files, and runs what it says. */
export class Reader {
  readonly #folder: string;
  readonly #firstPort: number | undefined;
  readonly #running: (() => Promise<void>)[] = [];

  /** @param firstPort stands for 5000 where the page runs a cluster */
  constructor(folder: string, firstPort?: number) {
    this.#folder = folder;
    this.#firstPort = firstPort;
    const packages = join(folder, 'node_modules');
    mkdirSync(join(packages, '.bin'), { recursive: true });
    symlinkSync(application, join(packages, '.bin/orrery'));
    symlinkSync(repositoryRoot, join(packages, 'orrery-sim'));
    for (const name of ['express', 'ioredis', 'pg'])
      symlinkSync(join(repositoryRoot, 'node_modules', name), join(packages, name));
    symlinkSync(application, join(folder, 'Application'));
    cpSync(testcases, join(folder, 'testcases'), { recursive: true });
    mkdirSync(join(folder, 'bin'));
    for (const [name, script] of Object.entries(PROGRAMS)) {
      writeFileSync(join(folder, 'bin', name), `#!/bin/sh\n${script}\n`);
      chmodSync(join(folder, 'bin', name), 0o755);
    }
  }

  write(path: string, text: string): void {
    mkdirSync(dirname(join(this.#folder, path)), { recursive: true });
    writeFileSync(join(this.#folder, path), this.#atFreePorts(text));
  }

  /** Runs a script to its end, or until it has printed `enough`; then it goes on until the reader leaves. */
  run(script: string, enough?: string): Promise<Printed> {
    const words = ['-e', '-c', this.#atFreePorts(script)];
    const child = spawn('/bin/sh', words, { cwd: this.#folder, env: this.#environment(), detached: true });
    let text = '';
    let complaints = '';
    return new Promise((resolve, reject) => {
      const ended = new Promise<void>((done) => {
        child.once('error', reject).once('close', (status) => {
          resolve({ text: this.#asWritten(text), complaints, status });
          done();
        });
      });
      const take = (part: Buffer): void => {
        text += part.toString();
        if (enough === undefined || !text.includes(enough)) return;
        resolve({ text: this.#asWritten(text), complaints, status: 0 });
      };
      child.stdout.on('data', take);
      child.stderr.on('data', (part: Buffer) => {
        complaints += part.toString();
      });
      if (enough !== undefined && child.pid !== undefined)
        this.#running.push(() => stop(-Number(child.pid), ended));
    });
  }

  /** Ends what still runs. */
  async leave(): Promise<void> {
    for (const end of this.#running.splice(0).reverse()) await end();
  }

  #environment(): Readonly<Record<string, string>> {
    const { PATH = '' } = process.env;
    const ports: Record<string, string> =
      this.#firstPort === undefined
        ? {}
        : { ORRERY_PORT: String(this.#firstPort), ORRERY_AT: `127.0.0.1:${this.#firstPort}` };
    return { PATH: `${join(this.#folder, 'bin')}:${PATH}`, HOME: this.#folder, ...SHORT_RUNS, ...ports };
  }

  #atFreePorts(text: string): string {
    const first = this.#firstPort;
    return first === undefined
      ? text
      : text.replace(PORT, (_, host, behind) => `${host}:${first + Number(behind)}`);
  }

  /** What was printed, as who has installed the package and uses the usual ports sees it. */
  #asWritten(text: string): string {
    const first = this.#firstPort ?? Number.NaN;
    return text
      .replace(/\b(127\.0\.0\.1|localhost):(\d+)\b/g, (whole, host, port) =>
        port >= first && port < first + 100 ? `${host}:${Number(port) - first + 5000}` : whole,
      )
      .replace(/(?<=^|[\s'(])[^\s'(]*\/Application\b/gm, 'npx orrery');
  }
}

async function stop(group: number, ended: Promise<void>): Promise<void> {
  try {
    process.kill(group, 'SIGTERM');
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
  }
  await ended;
}
