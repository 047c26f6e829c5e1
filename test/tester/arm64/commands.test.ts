/** What a user does first, on arm64. `make test-arm64` runs this file on an emulated machine. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { APPS } from '../race/apps.ts';
import { searchForReal } from '../race/recordings.ts';

function runTestcase(file: string): { status: number | null; output: string; digest: string | undefined } {
  const { status, stdout, stderr } = spawnSync('./Application', [file, '--seed', '1'], {
    cwd: repositoryRoot,
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr, digest: /digest +(\w+)/.exec(stdout)?.[1] };
}

test.serial('a classic testcase has the digest that it has on x86-64', (t) => {
  const digests = JSON.parse(readFileSync(join(repositoryRoot, 'test/determinism/digests.json'), 'utf8'));
  t.like(runTestcase('testcases/read.conf'), { status: 0, digest: digests.read[1] });
});

test.serial('three members of etcd pass rounds of faults, with the same digest twice', (t) => {
  const first = runTestcase('testcases/databases/rounds/etcd-keeps-writes.yaml');
  t.log(first.output);
  t.is(first.status, 0);
  t.truthy(first.digest);
  t.is(runTestcase('testcases/databases/rounds/etcd-keeps-writes.yaml').digest, first.digest);
});

test.serial('race finds the bug of the wallet, and its fix passes', async (t) => {
  const wallet = must(
    APPS.find(({ file }) => file === 'withdraw.cjs'),
    'the wallet',
  );
  const [buggy, fixed] = [await searchForReal(wallet, false), await searchForReal(wallet, true)];
  t.deepEqual(buggy.keys, wallet.keys, buggy.text);
  t.is(fixed.verdict, 'passed', fixed.text);
});
