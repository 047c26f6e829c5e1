import test from 'ava';
import { openManualCluster } from './manual-cluster.ts';
import { Running } from './running.ts';

test('a line break in a key or value starts no line in the output of list and watch', async (t) => {
  const { address, serve, put } = await openManualCluster(t);
  await serve(0);
  t.like(await put(0, 'a%0Ab%0Dc', JSON.stringify('d\nlast')), { status: 200 });
  for (const words of [['list', '--values'], ['watch']]) {
    const command = new Running(['store', ...words, '--at', address(0)]);
    t.teardown(() => command.stop('SIGKILL'));
    await command.says('last"');
    t.regex(command.output, /^a\\nb\\rc = "d\\nlast"$/m);
  }
});
