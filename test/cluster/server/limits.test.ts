import test from 'ava';
import { LIMITS } from '../../../src/cluster/server/limits.ts';
import { send } from './clients.ts';
import { openLoneServer } from './lone-server.ts';

test('each refusal beyond a limit names the limit', async (t) => {
  const { address } = await openLoneServer(t);
  const refused = async (method: string, path: string, body?: string) => {
    const answer = await send(method, `http://${address}${path}`, body);
    return `${answer.status} ${(JSON.parse(answer.body) as { detail: string }).detail}`;
  };
  const value = JSON.stringify({ value: 1 });
  const many = Array.from({ length: LIMITS.keysPerRequest + 1 }, (_, index) => `key=${index}`).join('&');
  t.regex(await refused('GET', `/kv/${'k'.repeat(LIMITS.keyBytes + 1)}`), /^414 .*1024 bytes/);
  t.regex(await refused('GET', `/kv?${many}`), /^400 1001 keys at once; allowed: up to 1000/);
  const long = `key=${'k'.repeat(1_000)}&`.repeat(17);
  t.regex(await refused('GET', `/kv?${long}`), /^431 the URL .* 16384 bytes: name fewer keys/);
  t.regex(await refused('GET', `/kv?limit=${LIMITS.keysPerPage + 1}`), /^400 .* to 10000$/);
  t.regex(await refused('PUT', `/kv/k?ttl_ms=${LIMITS.ttlMs + 1}`, value), /^400 .* to 315360000000$/);
  t.regex(await refused('PUT', `/kv/k?timeout_ms=${LIMITS.timeoutMs + 1}`, value), /^400 .* to 60000$/);
  const large = JSON.stringify({ value: 'x'.repeat(1024 * 1024) });
  t.regex(await refused('PUT', '/kv/k', large), /^413 .* 1048576 bytes; --max-value-bytes allows more$/);
  const larger = JSON.stringify({ value: 'x'.repeat(1024 * 1024 + 2_000) });
  t.regex(await refused('PUT', '/kv/k', larger), /^413 .* 1048576 bytes; --max-value-bytes allows more$/);
  t.is(await refused('POST', '/cluster/change', ' '.repeat(5_000)), '413 the body is larger than 4096 bytes');
});
