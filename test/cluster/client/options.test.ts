import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { OptionsError } from '../../../src/cluster/client/errors.ts';
import type { ClientOptions } from '../../../src/cluster/client/options.ts';

const nodes = ['127.0.0.1:5001'];

for (const [what, options, message] of [
  ['no node', { nodes: [] }, /^nodes is empty; give at least one, such as 127\.0\.0\.1:5001$/],
  ['a URL', { nodes: ['http://127.0.0.1:5001'] }, /^'http:\S+' is not an address; allowed: host:port/],
  ['a host without port', { nodes: [...nodes, 'localhost'] }, /^'localhost' is not an address/],
  ['nodes by another name', { node: nodes }, /^nodes is undefined; allowed: addresses, such as \['127/],
  ['a node that is no text', { nodes: [5001] }, /^'5001' is not an address; allowed: host:port/],
  ['one node in place of a list', { nodes: nodes[0] }, /^nodes is 127\.0\.0\.1:5001; allowed: addresses/],
  ['nothing', undefined, /^nodes is undefined; /],
  ['an unknown level', { nodes, level: 'strong' }, /^level is 'strong'; allowed: one, quorum, /],
  [
    'an unknown coherence',
    { nodes, cache: { coherence: 'lease' } },
    /^coherence is 'lease'; allowed: ttl, validate, /,
  ],
] as const) {
  test(`a client with ${what} is refused`, (t) => {
    t.throws(() => new Client(options as unknown as ClientOptions), { instanceOf: OptionsError, message });
  });
}

test('a reply can be passed on as options, and options may be undefined', async (t) => {
  const client = new Client({
    nodes,
    token: undefined,
    level: undefined,
    timeoutMs: undefined,
    cache: undefined,
  });
  // Never called: a compiler with exactOptionalPropertyTypes checks it.
  const goOn = async (): Promise<number | undefined> => {
    const { etag } = await client.get('k');
    await client.put('k', 1, { etag, ttlMs: undefined });
    let position: string | undefined;
    for await (const change of client.watch<{ readonly size: number }>({ key: 'k' }, { after: position })) {
      position = change.position;
      return change.value?.size;
    }
    return undefined;
  };
  t.is(typeof goOn, 'function');
  await t.notThrowsAsync(client.close());
});

test('nodes can be named by host name, IPv4 or IPv6 address', async (t) => {
  const client = new Client({ nodes: ['node-1.example:5001', '10.0.0.1:80', '[::1]:5001'] });
  await t.notThrowsAsync(client.close());
});
