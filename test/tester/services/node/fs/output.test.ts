import test from 'ava';
import { runPrograms } from '../run-programs.ts';

const PRINTING = `import fs from 'node:fs';
fs.writeSync(1, 'by writeSync\\n');
fs.writeFileSync(2, 'by writeFileSync\\n');
process.stdout.write('by process.stdout\\n');
fs.writeFileSync('/dev/stderr', 'by name\\n');
await new Promise((resolve) => fs.write(1, 'by write\\n', resolve));
await new Promise((resolve) => fs.write(1, Buffer.from('by write of bytes\\n'), resolve));
const stream = fs.createWriteStream('/dev/stdout');
await new Promise((resolve) => stream.end('by a stream\\n', resolve));
await new Promise((resolve) => stream.on('close', resolve));
console.log('and still by console');`;

test('what a service prints is in the trace, whichever way it writes to its output', async (t) => {
  const { printed } = await runPrograms(t, { shop: PRINTING });
  t.deepEqual(printed, [
    'shop1: by writeSync',
    'shop1: by writeFileSync',
    'shop1: by process.stdout',
    'shop1: by name',
    'shop1: by write',
    'shop1: by write of bytes',
    'shop1: by a stream',
    'shop1: and still by console',
  ]);
});
