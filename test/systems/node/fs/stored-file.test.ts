import test from 'ava';
import fc from 'fast-check';
import { StoredFile } from '../../../../src/systems/node/fs/stored-file.ts';

const place = fc.nat(40);
const step = fc.oneof(
  fc.record({ kind: fc.constant('write'), offset: place, size: place }),
  fc.record({ kind: fc.constant('resize'), offset: fc.constant(0), size: place }),
  fc.record({ kind: fc.constant('save'), offset: fc.constant(0), size: place }),
);

test('a disk that gets lengths first, and contents in parts, ends with the bytes of the file', (t) => {
  const property = fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
    const file = new StoredFile(0, () => Buffer.from('installed'));
    const disk = new StoredFile(0, () => Buffer.from('installed'));
    const expected = [...Buffer.from('installed')];
    let lengths: number[] = [];
    const save = (most?: number): void => {
      for (const length of lengths) disk.resize(length, 0);
      lengths = [];
      const dirty = file.takeDirty(most);
      if (dirty !== undefined) disk.write(dirty.offset, dirty.bytes, 0);
    };
    for (const [index, { kind, offset, size }] of steps.entries()) {
      if (kind === 'save') save(size);
      else if (kind === 'write') {
        file.write(offset, Buffer.alloc(size, index + 1), 0);
        while (size > 0 && expected.length < offset + size) expected.push(0);
        expected.fill(index + 1, offset, offset + size);
      } else {
        file.resize(size, 0);
        lengths.push(size);
        while (expected.length < size) expected.push(0);
        expected.length = size;
      }
    }
    save();
    t.deepEqual([...file.read()], expected);
    t.deepEqual([...disk.read()], expected);
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});
