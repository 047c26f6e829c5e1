import test from 'ava';
import { runPrograms } from './run-programs.ts';

test('fetch sends the same headers in the same order on every version of Node', async (t) => {
  const { printed } = await runPrograms(t, {
    server: `import { createServer } from 'node:http';
createServer(({ rawHeaders, headers }, response) => {
  const names = rawHeaders.filter((_, index) => index % 2 === 0).join(' ');
  response.end(headers['sec-fetch-mode'] + ': ' + names.replace(/ Host.*/, ''));
}).listen(80);`,
    client: `const url = 'http://server1/';
for (const args of [
  [url, { cache: 'no-store' }],
  [new Request(url, { mode: 'no-cors' })],
  [url, { method: 'PUT', body: 'x', headers: { 'user-agent': 'u' } }],
  [url, { headers: { 'sec-fetch-mode': 'other' } }],
])
  console.log(await (await fetch(...args)).text());`,
  });
  t.deepEqual(printed, [
    'client1: cors: accept accept-language sec-fetch-mode user-agent pragma cache-control accept-encoding',
    'client1: no-cors: accept accept-language sec-fetch-mode user-agent accept-encoding',
    'client1: cors: user-agent content-type accept accept-language content-length sec-fetch-mode accept-encoding',
    'client1: cors: sec-fetch-mode accept accept-language user-agent accept-encoding',
  ]);
});
