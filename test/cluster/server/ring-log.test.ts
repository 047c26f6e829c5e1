import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { until } from '../../until.ts';
import { createRecordingLog, openLoneServer } from './lone-server.ts';

test('a node logs at level info when another joins the ring and when it leaves', async (t) => {
  const log = createRecordingLog();
  const first = await openLoneServer(t, { replicas: 2, node: 1 }, log);
  const second = await openLoneServer(t, { replicas: undefined, node: 2, join: [first.address] });
  await until(
    'two owners',
    async () =>
      (second.node.unreadyReason === undefined && first.node.epoch.owners.length === 2) || undefined,
  );
  const { stderr } = await follow(['remove-node', '2', '--at', first.address], temporaryFolder(t));
  t.regex(stderr, /^1 node will be left .*: start another one with serve --join/);
  const lines = log.lines.filter((line) => line.includes('epoch-adopted'));
  t.regex(lines.join('\n'), /^info the owners of the ring are changing .*"joining":\[2\],"leaving":\[\]/m);
  t.regex(lines.at(-2) ?? '', /^info the owners of the ring are changing .*"joining":\[\],"leaving":\[2\]/);
  t.regex(lines.at(-1) ?? '', /^info the ring has these owners .*"owners":\[1\]/);
});
