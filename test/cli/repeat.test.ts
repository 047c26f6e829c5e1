import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { IS_SOAK } from '../soak.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { runShell, temporaryFolder } from './application.ts';

/** The register is linearizable in every run, but the scenario expects the opposite. */
const FAILING = `
title: a register is linearizable in a group of three
cluster: { nodes: 3, tokens: 4 }
workload: { operations: 5, clients: 1, keys: 1, start: 100 }
end: 200
expect: { one-outcome: holds, register: broken }
`;

const NAMES = ['a=b', "it's $HOME", 'x `y`', 'two\nlines', '~', '#1 & "2"'];

for (const [index, name] of NAMES.entries()) {
  test(`printed commands can be pasted into a shell, even in a folder called ${JSON.stringify(name)}`, (t) => {
    const folder = temporaryFolder(t);
    mkdirSync(join(folder, name));
    symlinkSync(repositoryRoot, join(folder, name, 'home'));
    writeFileSync(join(folder, name, 'planted.yaml'), FAILING);
    const { PATH = '' } = process.env;
    const run = (...args: string[]): string => {
      const program = join(folder, name, 'home', 'Application');
      const { stdout, stderr } = spawnSync(program, args, { cwd: folder, encoding: 'utf8', env: { PATH } });
      return stdout + stderr;
    };
    const testcase = `./${name}/planted.yaml`;
    const commands = [
      [testcase],
      ['explain', testcase, '--futures', '0'],
      ['sweep', testcase, '--seeds', '1', '--workers', '1'],
    ];
    // All commands quote in the same way, so only the soak tries each with each name.
    for (const args of commands.filter((_, nth) => IS_SOAK || nth === index % commands.length)) {
      const output = run(...args);
      const [, command = ''] = /\n +reproduce +(\S.*?--seed \d+(?: --futures 0)?)\n/s.exec(output) ?? [];
      t.regex(runShell(`${command} 2>&1`, folder), /^\S+ {2}a register is linearizable/, output);
    }
  });
}
