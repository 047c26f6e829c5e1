import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { buildScenario } from '../../../../src/scenario/build.ts';
import { parseScenario } from '../../../../src/tester/scenario/read.ts';
import { runProject, testTraced } from './run-project.ts';

const build = (text: string) => buildScenario(parseScenario(text, 'x.yaml'), 1);
const cluster = (fields: string): string => `services: { db: { hosts: 2, ${fields} } }\nend: 500\n`;
const IDENTITY = `hostname: 'node\${index-1}', address: '10.0.0.\${index+1}'`;

test('the ports, names and addresses of hosts survive the saving of a scenario', (t) => {
  const scenario = build(cluster(`file: a.js, port: '\${index}2380', ${IDENTITY}`));
  t.like(scenario.hosts[1]?.process, { port: 22_380, hostname: 'node1', address: '10.0.0.3' });
  t.deepEqual(build(formatScenario(scenario)).hosts, scenario.hosts);
});

test('an impossible port, name or address is refused', (t) => {
  for (const [fields, message] of [
    [`port: '\${index+65534}'`, /db2 would get the port 65536/],
    [`port: '\${host}'`, /such as 900/],
    [`port: 900\${index}`, /quotes/],
    ['hostname: node', /node is already the name/],
    ['address: 192.0.2.1', /db2 cannot have the address/],
    [`address: '127.0.0.\${index}'`, /db1 cannot have the address/],
  ] as const)
    t.throws(() => build(cluster(`file: a.js, ${fields}`)), { message });
});

test('nodes reach each other on ports of localhost, over TCP and UDP', async (t) => {
  const code = `const { PORT, OTHER } = process.env, { createSocket } = require('dgram'), net = require('net');
    net.createServer((socket) => socket.end('tcp ' + PORT)).listen(PORT, '127.0.0.1');
    const server = createSocket('udp4', (_, from) => server.send('udp ' + PORT, from.port, from.address));
    server.bind(PORT, '127.0.0.1');
    setTimeout(() => {
      net.connect(+OTHER).on('data', (data) => console.log('' + data));
      createSocket('udp4', (data, from) => console.log(data + ' ' + from.address)).send('?', +OTHER);
    }, 50);`;
  const fields = `file: a.js, port: '900\${index}', env: { OTHER: '\${others:{port}}' }`;
  const { log } = await runProject(t, cluster(fields), { 'a.js': code });
  t.deepEqual(log.filter((line) => /^db1 prints (tcp|udp)/.test(line)).sort(), [
    'db1 prints tcp 9002',
    'db1 prints udp 9002 127.0.0.1',
  ]);
});

test("a workload's headers describe the host that gets the request", async (t) => {
  const code = `require('http').createServer(({ headers }, response) => {
      console.log(require('os').hostname(), headers.to);
      response.end();
    }).listen(process.env.PORT);`;
  const headers = `headers: { to: '\${host} \${address}' }`;
  const workload = `workload: { http: { ${headers}, read: { path: '/{key}', value: v }, put: { path: '/{key}/{value}', ${headers} } } }`;
  const { log } = await runProject(t, cluster(`file: a.js, port: '80\${index}', ${IDENTITY}`) + workload, {
    'a.js': code,
  });
  t.true(log.includes('db2 prints node1 node1 10.0.0.3'), log.join('\n'));
});

testTraced('a command has its own folder, host name and address', async (t) => {
  const fields = `command: sh a.sh, cwd: 'n\${index}', hostname: 'node\${index}', address: '192.0.2.\${index}'`;
  const files = { 'n1/a.sh': '', 'n2/a.sh': 'echo $(uname -n) $(getent hosts node1)' };
  const { log } = await runProject(t, cluster(fields), files);
  t.true(log.includes('db2 prints node2 192.0.2.1 node1 db1 db'), log.join('\n'));
});
