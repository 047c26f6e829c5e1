import test from 'ava';
import { formatVersion } from '../../../src/base/model/version.ts';
import { findNewestVersion } from '../../../src/web/live/known-records.ts';

test('versions are ordered as nodes order them', (t) => {
  const version = (counter: number, writer: number, incarnation = 1) =>
    formatVersion({ counter, writer: writer as never, incarnation });
  const newest = (...versions: readonly string[]) =>
    findNewestVersion(versions.map((one, nth) => ({ node_id: nth, version: one })));
  t.is(newest(), undefined);
  t.is(newest(version(9, 3), version(10, 1)), version(10, 1));
  t.is(newest(version(9, 3), version(9, 12), version(9, 2)), version(9, 12));
  t.is(newest(version(9, 3, 2), version(9, 3, 10)), version(9, 3, 10));
  t.is(newest(`${version(9, 3)}+`, version(9, 3)), `${version(9, 3)}+`);
});
