import test from 'ava';
import { findContainerShare, getMemoryLimit } from '../../../src/cluster/server/memory-limit.ts';
import { createRecordingLog } from './lone-server.ts';

const MEGABYTE = 1024 * 1024;

test('the limit of a container lowers the default --max-memory, and not a stated one', (t) => {
  const log = createRecordingLog();
  const { constrainedMemory } = process;
  t.teardown(() => Object.assign(process, { constrainedMemory }));
  const getLimit = (containerMegabytes: number, requestedBytes?: number): number => {
    process.constrainedMemory = () => containerMegabytes * MEGABYTE;
    return getMemoryLimit(requestedBytes, log) / MEGABYTE;
  };
  t.is(getLimit(128), 24);
  t.is(getLimit(128, 40 * MEGABYTE), 40);
  t.true(getLimit(0) > 24);
  t.is(findContainerShare(6), undefined);
  t.true(getLimit(6 * 128) > 24);
  t.is(findContainerShare(6), 24 * MEGABYTE);
});
