import { spawn } from 'node:child_process';
import { once } from 'node:events';
import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { AdvertisedAddressCheck } from '../../../src/cluster/server/advertised-address.ts';
import { HttpClient } from '../../../src/cluster/server/http-client.ts';
import { STALLED_AFTER_SECONDS, StallDetector } from '../../../src/cluster/server/stall-detector.ts';
import { listen } from './clients.ts';
import { createRecordingLog } from './lone-server.ts';

test('a disk is stalled while one write stays in flight, but not while it is busy or idle', (t) => {
  const log = createRecordingLog();
  const detector = new StallDetector(log);
  const observe = (getWrite: (second: number) => number | undefined) => {
    for (let second = 0; second <= STALLED_AFTER_SECONDS; second += 1) detector.check(getWrite(second));
    return detector.unreadyReason;
  };
  t.is(
    observe((second) => second),
    undefined,
  );
  t.regex(observe(() => 99) ?? '', /no write for 15 s/);
  t.is(
    observe(() => undefined),
    undefined,
  );
  t.regex(log.lines.join('\n'), /^error .*stalled.*\ninfo .*again.*$/);
});

test('a node warns while another node responds at its advertised address', async (t) => {
  let respondingId = 2;
  const address = await listen(t, (_, response) => response.end(JSON.stringify({ node_id: respondingId })));
  const client = new HttpClient({ tokens: { own: undefined }, tls: undefined });
  const check = new AdvertisedAddressCheck(
    { id: nodeId(1), address, isClosing: false },
    client,
    createRecordingLog(),
  );
  await check.check();
  t.is(check.warning, undefined);
  await check.check();
  t.regex(check.warning ?? '', /check --advertise/);
  respondingId = 1;
  await check.check();
  t.is(check.warning, undefined);
});

test('a log that nobody reads does not block, and later says how many lines it has dropped', async (t) => {
  const script = `import { createLogger } from '${new URL('../../../src/cluster/server/log.ts', import.meta.url)}';
    const log = createLogger('info');
    for (let line = 0; line < 5000; line += 1) log.info({}, 'x'.repeat(1000));
    console.log('not blocked');`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', script]);
  t.teardown(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  const lines = (await child.stderr.toArray()).join('').trim().split('\n');
  const droppedCount = JSON.parse(lines.pop() ?? '').lines;
  t.is(lines.length + droppedCount, 5000);
});
