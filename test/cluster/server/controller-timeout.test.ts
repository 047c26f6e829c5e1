import test from 'ava';
import { getWriteTimeoutMs } from '../../../src/cluster/controller/key-proxy.ts';

test('the controller waits longer for a write than the node may take', (t) => {
  t.true(getWriteTimeoutMs('/kv/k', 'timeout_ms=50000') > 50_000);
  t.true(getWriteTimeoutMs('/kv', 'prefix=p') > 60_000);
  for (const invalid of ['soon', '-1', '1e12'])
    t.is(getWriteTimeoutMs('/kv/k', `timeout_ms=${invalid}`), getWriteTimeoutMs('/kv/k', ''));
});
