// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the placeholders of a scenario
import test from 'ava';
import { escapePlaceholders, fillPlaceholders, listUnfilled } from '../../../src/tester/plan/placeholders.ts';

function planHosts(command: string) {
  const plans = [
    { service: 'db', command: 'x' },
    ...[1, 2].map((port) => ({ service: 'etcd', command, port })),
  ];
  return plans.map((process, index) => ({ number: index + 1, process }));
}

/** Fills in the command of the second of two hosts, which follow a database. */
function fill(command: string) {
  return fillPlaceholders(planHosts(command))[2]?.process?.command;
}

for (const [text, filled] of [
  ['--name ${host} --id ${index} --ip ${address}', '--name etcd2 --id 2 --ip 10.0.0.3'],
  ['${peers}', 'etcd1,etcd2'],
  ['${peers:{host}=http://{address}:2380}', 'etcd1=http://10.0.0.2:2380,etcd2=http://10.0.0.3:2380'],
  ['${peers:server.{index}={host}\n}', 'server.1=etcd1\nserver.2=etcd2\n'],
  ['${address.db} ${address.etcd1} ${peers.db}', '10.0.0.1 10.0.0.2 db1'],
  ['${index-1} ${index + 8079} ${others} ${others:{index-1}@{port+10}}', '1 8081 etcd1 0@11'],
  ['${peers:{host};}backup', 'etcd1;etcd2;backup'],
  ['sh -c "${peers:./{host};} ls"', 'sh -c "./etcd1;./etcd2; ls"'],
  ['${peers:{host};} ${peers:server {host};}', 'etcd1;etcd2 server etcd1;server etcd2;'],
  ['${peers:--join={host} }-v "${peers:{host} }"', '--join=etcd1 --join=etcd2 -v "etcd1 etcd2"'],
  ['[${peers:{"id":{index},"tags":{}}}]', '[{"id":1,"tags":{}},{"id":2,"tags":{}}]'],
  ['${NAME:-${host}} ${peers:-none}', '${NAME:-etcd2} ${peers:-none}'],
  ['${address.port}', '${address.port}'],
  ['address=0.0.0.0 advertise=${address}', 'address=0.0.0.0 advertise=10.0.0.3'],
  ['psql "host=${host}"', 'psql "host=etcd2"'],
  ['$${host} ${HOME} $$ ${host:-a}', '${host} ${HOME} $$ ${host:-a}'],
  ["sh -c 'for host in a b; do ping ${host}; done'", "sh -c 'for host in a b; do ping ${host}; done'"],
  ["sh -c 'index=1; echo ${index} ${host}'", "sh -c 'index=1; echo ${index} etcd2'"],
] as const)
  test(`${JSON.stringify(text)} becomes ${JSON.stringify(filled)}`, (t) => {
    t.is(fill(text), filled);
    t.is(fill(`${escapePlaceholders({ command: text })['command']}`), text);
  });

test('what looks like a placeholder and stays unfilled causes one warning', (t) => {
  const list = (command: string) => listUnfilled(planHosts(command)).map((text) => text.split(' ')[0]);
  t.deepEqual(list('x ${id} ${peers.bd} ${peers:{name}} ${others:{host}'), [
    '${id}',
    '${peers.bd}',
    '{name}',
    '${others',
  ]);
  t.deepEqual(list("sh -c 'x ${dir} ${host} $${peers}'"), []);
  t.deepEqual(list('x ${envFile.TOKEN}'), []);
});
