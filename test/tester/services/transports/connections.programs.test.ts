import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { runProject } from '../hosting/run-project.ts';
import { testWith } from '../servers/installed.ts';

/** `respond` is the body of a function that has the `socket`, the `status` and the `body`, and the request's `count` on it. */
const formatServer = (respond: string) => `
const fs = require('node:fs');
require('node:net').createServer((socket, text = '', count = 0) => {
  console.log('accepted');
  socket.on('error', () => {}).on('data', (bytes) => {
    if (!(text += bytes).endsWith('\\r\\n\\r\\n') || !socket.writable) return;
    const [, key, value] = text.split(' ')[1].split('/');
    text = '', count += 1;
    if (value) console.log('stored', value), fs.writeFileSync(key, value);
    const [status, body] = fs.existsSync(key) ? [200, fs.readFileSync(key, 'utf8')] : [404, 'none'];
    const format = (version = '1.1', more = '') => 'HTTP/' + version + ' ' + status + '\\r\\n' + more + 'Content-Length: ' + body.length + '\\r\\n\\r\\n' + body;
    ${respond};
  });
}).listen(80);`;

const formatTest = (service: string, workload = '') => `
services: { db: { ${service}, port: 80 } }
timeFrom: ready
workload: { http: { read: { path: '/{key}', value: '{value}' }, put: { path: '/{key}/{value}' } }, operations: 90, think: 0, ${workload} }
expect: { register: linearizable, workload: holds }`;

function checkAllServed(t, { judged }) {
  t.is(judged.met, 'yes');
  t.is(judged.rows.find(({ checker }) => checker === 'workload').seen, '90 of 90 operations succeeded');
}

async function run(t, respond: string, scenario = formatTest('file: store.js')) {
  const result = await runProject(t, scenario, { 'store.js': formatServer(respond) });
  t.deepEqual(
    result.judged.rows.filter(({ met }) => !met),
    [],
  );
  const stored = result.log.filter((line) => line.includes('stored'));
  t.is(new Set(stored).size, stored.length, 'no write is sent twice');
  return { ...result, connections: result.log.filter((line) => line.endsWith('accepted')).length };
}

for (const [name, respond] of Object.entries({
  'a length': 'socket.write(format())',
  'HTTP/1.0 with keep-alive': String.raw`socket.write(format('1.0', 'Connection: Keep-Alive\r\n'))`,
  'an interim response and chunks': String.raw`socket.write('HTTP/1.1 103 Hints\r\n\r\nHTTP/1.1 ' + status + ' X\r\nTransfer-Encoding: chunked\r\n\r\n' + body.replace(/./g, '1;a\r\n$&\r\n') + '0\r\nLast: 1\r\n\r\n')`,
}))
  test(`clients keep their connections after ${name}, and still open some`, async (t) => {
    const { connections } = await run(t, respond);
    t.true(connections > 3 && connections < 20, `${connections}`);
  });

for (const [name, respond] of Object.entries({
  'ends its body by closing': String.raw`socket.end('HTTP/1.0 ' + status + ' X\r\n\r\n' + body)`,
  'closes a moment later without saying so':
    'if (count === 1) socket.write(format()), setTimeout(() => socket.destroy(), 3)',
  'states no length and waits for its client to close': String.raw`socket.write('HTTP/1.1 ' + status + ' X\r\n\r\n' + body)`,
  'ignores a second request': 'if (count === 1) socket.write(format())',
  'sends more than its length says': "socket.write(format() + 'rest')",
}))
  test(`a server that ${name} loses no request`, async (t) => checkAllServed(t, await run(t, respond)));

test('no connection is kept to a server that limits their number', async (t) => {
  t.true((await run(t, 'socket.server.maxConnections = 9, socket.write(format())')).connections > 70);
});

test('a late response answers no other request, and a broken connection repeats no write', async (t) => {
  const scenario = formatTest('file: store.js', 'timeout: 100');
  await run(t, 'setTimeout(() => socket.write(format()), count === 5 ? 110 : 20)', scenario);
  await run(t, 'count === 5 ? socket.destroy() : socket.write(format())', scenario);
});

test('a finding keeps its kind of connections', async (t) => {
  const respond = 'socket.write(format())';
  const first = await run(t, respond);
  const saved = formatScenario(first.scenario);
  t.is((await run(t, respond, saved)).digest, first.digest);
});

/** `db1` has the data, and `db2` asks it with a timeout of its own. */
const PYTHON = `import http.client, http.server as h, socket, sys, concurrent.futures as f
values = {}
class Handler(h.BaseHTTPRequestHandler):
    protocol_version = sys.argv[1]
    def log_message(*_): pass
    def do_GET(self):
        _, key, *value = self.path.split('/')
        if value: values[key] = value[0].encode()
        body = values.get(key, b'')
        if socket.gethostname() != 'db1':
            peer = http.client.HTTPConnection('db1', timeout=0.2); peer.request('GET', self.path)
            body = peer.getresponse().read(); peer.close()
        self.send_response(200 if body else 404); self.send_header('Content-Length', len(body)); self.end_headers(); self.wfile.write(body)
    do_PUT = do_GET
class Pooled(h.ThreadingHTTPServer):
    pool = f.ThreadPoolExecutor(1)
    def process_request(self, *request): self.pool.submit(self.process_request_thread, *request)
(Pooled if sys.argv[2:] else h.HTTPServer)(('', 80), Handler).serve_forever()`;

for (const words of ['HTTP/1.0', 'HTTP/1.1', 'HTTP/1.1 pooled'])
  testWith(
    ['python3'],
    `a server with one thread for ${words} starves neither its clients nor its peer`,
    async (t) => {
      const scenario = formatTest(`command: python3 -S store.py ${words}, hosts: 2`);
      checkAllServed(t, await runProject(t, scenario, { 'store.py': PYTHON }));
    },
  );
