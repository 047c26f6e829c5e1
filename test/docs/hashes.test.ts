import test from 'ava';
import type { Key, NodeId } from '../../src/base/model/ids.ts';
import { keyHigh, tokenPosition } from '../../src/store/node/core/ring/position.ts';
import { readPage } from './pages.ts';

test('the examples of the line protocol have the hashes of the built-in ring', (t) => {
  const page = readPage('docs/reference/line-protocol.md');
  t.true(page.includes(`${keyHigh('0FsU9' as Key)} for \`0FsU9\``));
  t.true(page.includes(`${tokenPosition(1 as NodeId, 0).high} for node 1`));
});
