import test from 'ava';
import { seemsToExport } from '../../../../src/systems/protocol/load/entry.ts';
import { runFiles } from '../../sandbox/globals/run-files.ts';

/** A typical test file of a user, which is evaluated whenever a node starts. */
const OWN_TEST = `
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';
import { simulate } from 'orrery-sim';

const here = dirname(fileURLToPath(import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'own-'));
const PATIENCE: number = 5;
let starts = 0;

class Clock {
  constructor(node) {
    starts += 1;
    this.wait(node);
  }
  async wait(node) {
    await node.sleep(PATIENCE);
    node.note(join('start', String(starts)));
    node.note(ACT);
  }
}

describe('clocks', () => {
  test('a clock ticks', () => simulate({ protocol: Clock }, () => {}));
});
`;

const files = (act: string) => ({ 'own.test.ts': OWN_TEST.replace('ACT', act) });
const change = { protocol: 'own.test.ts#Clock' };

test('a protocol that a test file declares but does not export runs, without the tests', (t) => {
  t.deepEqual(runFiles(t, files("'ticks'"), change).said, ['5 n1 start/1', '5 n1 ticks']);
});

test('a node cannot use what is only for the test', (t) => {
  const message = /^node 1, tick 5: node:fs is not for nodes \(.*own\.test\.ts:\d+:\d+\)$/;
  t.throws(() => runFiles(t, files('folder.length'), change), { message });
});

test('a protocol that a test file does not declare is reported as missing', (t) => {
  t.throws(() => runFiles(t, files("'ticks'"), { protocol: 'own.test.ts#Clocks' }), {
    message: 'own.test.ts exports no function or class Clocks',
  });
});

for (const [text, is] of [
  ['export class Replica {}', true],
  ['export { hermit, Replica };', true],
  ['exports.Replica = Replica;', true],
  ['class Replica {}\nexport const other = Replica;', false],
  ['class Replica {}', false],
] as const)
  test(`${text.replace('\n', ' ')} ${is ? 'exports' : 'does not export'} Replica`, (t) => {
    t.is(seemsToExport(text, 'Replica'), is);
  });
