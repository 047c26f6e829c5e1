import test from 'ava';
import { parseScenario } from '../../src/scenario/file/parse.ts';

const REPLICAS = '{ replicas-of: k, ranks: [primary] }';
const RING_FAULTS = [
  ['isolate-primary', 'faults: [{ at: 5, partition: { isolate-primary: k } }]'],
  ['replicas-of', `faults: [{ at: 5, crash: ${REPLICAS} }]`],
  ['replicas-of', `faults: [{ at: 5, partition: { isolate: ${REPLICAS} } }]`],
  ['replicas-of', `faults: [{ at: 5, disk: { host: ${REPLICAS}, full: true } }]`],
  ['leave', 'faults: [{ at: 5, leave: n1 }]'],
  ...['primary', 'leave', 'dismiss', 'change'].map(
    (kind) => [kind, `swarm: { faults: [crash, ${kind}] }`] as const,
  ),
] as const;

const parse = (software: string, line: string) =>
  parseScenario(`title: a\nend: 9000\n${line}\n${software}\n`, 'x.yaml');

for (const [what, software] of [
  ['a custom protocol', 'protocol: own.ts\ncluster: { nodes: 3 }'],
  ['services', 'services: { shop: { file: shop.js, port: 80, hosts: 3 } }'],
] as const) {
  test(`faults that need the ring of the store are refused with ${what}`, (t) => {
    for (const [name, line] of RING_FAULTS) {
      const message = new RegExp(`^x.yaml:3:\\d+: ${name} is only for the ring of the store`);
      t.throws(() => parse(software, line), { message }, line);
      t.notThrows(() => parse('cluster: { nodes: 3 }', line), line);
    }
  });

  test(`bystander-of and the default swarm are accepted with ${what}`, (t) => {
    for (const line of ['faults: [{ at: 5, crash: { bystander-of: k } }]', 'swarm: true'])
      t.notThrows(() => parse(software, line), line);
  });
}
