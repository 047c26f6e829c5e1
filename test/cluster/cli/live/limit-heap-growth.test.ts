import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import test from 'ava';
import { repositoryRoot } from '../../../tidy/repository.ts';

/** Keeps 150 MB, makes garbage that lives long enough to become old, and prints the peak as a multiple. */
const PROGRAM = `
  const { limitHeapGrowth } = await import(process.argv[1]);
  const getUsed = () => process.memoryUsage().heapUsed;
  limitHeapGrowth();
  const data = Array.from({ length: 19_000 }, () => new Array(1_000).fill(0));
  await new Promise((resolve) => setTimeout(resolve, 600));
  gc();
  const live = getUsed();
  let peak = 0;
  for (let index = 0; index < 3 * data.length; index += 1) {
    data[index % data.length] = new Array(1_000).fill(0);
    if (index % 500 === 0) peak = Math.max(peak, getUsed());
  }
  console.log(peak / live);
`;

test('the garbage in a large heap stays smaller than its data', async (t) => {
  const module = join(repositoryRoot, 'src/cluster/cli/live/limit-heap-growth.ts');
  const args = ['--expose-gc', '--single-threaded-gc', '--input-type=module', '--eval', PROGRAM, module];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  t.true(Number.parseFloat(stdout) < 2, stdout);
});
