/** Writes entries and sometimes a snapshot, and prints the index of each durable entry. */
import { must } from '../../../../src/base/lib/assert.ts';
import { createPut } from './create-put.ts';
import { ENGINES } from './engines.ts';

const [, , name = '', folder = ''] = process.argv;
const engine = await must(ENGINES.get(name), `engine ${name}`)(folder);
await engine.recover();
for (let index = 0; ; index += 2) {
  await engine.write(index, [createPut(index), createPut(index + 1)]);
  if (index % 20 === 0)
    void engine.writeSnapshot(
      index + 2,
      Array.from({ length: index + 2 }, (_, entry) => createPut(entry)),
    );
  process.stdout.write(`${index + 1}\n`);
}
