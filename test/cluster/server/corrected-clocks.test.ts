import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { IS_SOAK } from '../../soak.ts';
import { HOUR_MS, waitForClockWarnings, writeExpiringState } from './expiring-state.ts';
import { openShippedCluster, THREE } from './shipped-cluster.ts';

for (const hours of IS_SOAK ? [-2, 2] : [-2])
  test(`clocks that were wrong by ${hours} hours shorten no life through a restart, a full stop and backups`, async (t) => {
    const cluster = await openShippedCluster(t);
    const { address, data, run } = cluster;
    const [online, offline] = [join(temporaryFolder(t), 'online'), join(temporaryFolder(t), 'offline')];
    cluster.setClocks(hours * HOUR_MS);
    await cluster.startAll();
    const states = [await writeExpiringState(t, cluster, 'before')];
    cluster.setClocks(0);
    await waitForClockWarnings(cluster);
    states.push(await writeExpiringState(t, cluster, 'after'));
    await cluster.restart(2);
    for (const state of states) await state.checkAll();

    await cluster.stopAll();
    await run('snapshot', offline, '--data', dirname(data(0)));
    await cluster.startAll();
    for (const state of states) await state.checkAll();

    // These are the manual's steps to end the difference.
    await run('snapshot', online, '--at', address(0));
    await cluster.stopAll();
    for (const index of THREE) rmSync(join(data(index), 'clock.json'));
    await cluster.startAll();
    await run('restore', online, '--at', address(0));
    for (const state of states) await state.checkValues();
    for (const index of THREE) t.is((await cluster.getJson(index, '/ready')).warning, undefined);

    await cluster.stopAll();
    for (const index of THREE) cluster.wipe(index);
    await run('restore', offline, '--data', data(0));
    await cluster.startAll();
    for (const state of states) await state.checkValues();
  });
