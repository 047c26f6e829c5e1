import test from 'ava';
import { getKindCode } from '../../src/runner/report/recording/event-log.ts';
import { openBranch } from '../../src/web/branches/branch.ts';
import { Player } from '../../src/web/player/player.ts';
import { RecordedSource } from '../../src/web/recorded/recorded-source.ts';
import { listNodeActions, listPacketActions } from '../../src/web/ring/actions.ts';
import { playTestcase } from './play-testcase.ts';

/** n2 loses its disk, and its host runs n5 from then on. */
const TESTCASE = `
title: A lost disk
cluster: { nodes: 3 }
faults: [{ at: 100, crash: n2, until: 150, disk: lost }]
end: 400
`;
const { playback } = playTestcase('lost-disk.yaml', 1, [], TESTCASE);
const source = {
  open: async () => ({ run: 1, film: playback, tookMs: 0 }),
  call: async () => ({ findings: [] }),
};
const branch = await openBranch(source, { changes: [] });
const createPlayer = () =>
  new Player(
    new RecordedSource(() => Promise.reject(new Error('not needed')), {
      canFork: false,
      formatForkCommand: (changes) => JSON.stringify(changes),
    }),
  );

test('after a disk loss, the menu of a packet names the new node, and cuts the link of its host', (t) => {
  const { kind, node, peer } = playback.log;
  const sendEvent = kind.findIndex(
    (code, index) => code === getKindCode('sent') && node[index] === 5 && peer[index] === 1,
  );
  const player = createPlayer();
  const cut = listPacketActions(player, branch, sendEvent).at(-1);
  t.is(cut?.label, 'Cut the link from n5 to n1');
  cut?.onSelect();
  t.regex(player.unavailableFork.value?.command ?? '', /"partition":\[\["n2"\],\["n1"\]\]/);
});

test('the menu of a node offers the faults that fit its state, and recoveries are not destructive', (t) => {
  const listEntries = (state: 'paused' | 'crashed') =>
    listNodeActions(createPlayer(), branch, 1, state)
      .slice(1)
      .map(({ label, isDestructive }) => [label, isDestructive]);
  t.deepEqual(listEntries('paused'), [
    ['Crash', true],
    ['Resume', false],
  ]);
  t.deepEqual(listEntries('crashed'), [
    ['Restart', false],
    ['Restart, disk lost', false],
  ]);
});
