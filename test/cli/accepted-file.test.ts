import { join } from 'node:path';
import test from 'ava';
import { AcceptedFile } from '../../src/runner/search/accepted/accepted-file.ts';
import { writeProject } from './project.ts';

test('a key with a # for a number does not accept its prefix', (t) => {
  const folder = writeProject(t, { 'keys.txt': 'protocol: failed # times  # known' });
  const { keys } = new AcceptedFile(join(folder, 'keys.txt'));
  t.true(keys.has('protocol: failed # times'));
  t.false(keys.has('protocol: failed'));
});
