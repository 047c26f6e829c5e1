import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import test from 'ava';
import { serveSite } from '../../../src/cluster/controller/site.ts';
import { createExchange } from '../../../src/cluster/server/rest/route-table.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { send } from '../server/clients.ts';

test('the page says how to build it if it is missing, and other paths are left to the routes', async (t) => {
  const folder = temporaryFolder(t);
  const server = createServer((request, response) => {
    void serveSite(folder, createExchange(request, response, t.log)).then(
      (answered) => answered || response.writeHead(418).end(),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  t.teardown(() => server.close());
  const { port } = server.address() as AddressInfo;
  const html = { accept: 'text/html,*/*' };
  const get = (path: string, headers = {}) =>
    send('GET', `http://127.0.0.1:${port}${path}`, undefined, headers);
  const missing = await get('/', html);
  t.is(missing.status, 503);
  t.regex(missing.body, /run <code>make site<\/code>/);
  t.is((await get('/')).status, 418);
  mkdirSync(join(folder, 'assets'));
  writeFileSync(join(folder, 'live.html'), 'live');
  writeFileSync(join(folder, 'secret.json'), '{}');
  const page = await get('/?a=b', html);
  t.is(page.body, 'live');
  t.like(await send('HEAD', `http://127.0.0.1:${port}/live.html`), { status: 200, body: '' });
  t.regex(String(page.headers['content-security-policy']), /default-src 'none'; script-src 'self'/);
  for (const path of ['/secret.json', '/assets/../secret.json', '/assets/%2e%2e%2fsecret.json', '/status'])
    t.is((await get(path, html)).status, 418, path);
});
