/** A run passes its empty ticks at once, unless it may have to save a snapshot in any of them. */
import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import type { SimulationOptions } from '../../../../src/sim/world/simulation-options.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { writeProject } from './run-project.ts';

const ask = (path: string): string =>
  `require('node:http').get('http://server/${path}', { agent: false }, (response) => response.resume()).on('error', () => {});`;
const FILES = {
  'server.cjs': `require('node:http').createServer(({ url }, response) =>
    url === '/never' || setTimeout(() => response.end(), 4321)).listen(80);`,
  'slow.cjs': ask('slow'),
  'hung.cjs': ask('never'),
  'endless.cjs': 'setInterval(() => {}, 77_777);',
  'waiting.cjs': `let pollCount = 0;
    require('orrery-sim').eventually('it is polled often', () => ++pollCount > 2345);
    ${ask('slow')} setInterval(() => {}, 1e6);`,
};
const RESET = 'faults: [{ aim: { request: any }, do: reset }]';

const CASES: Readonly<Record<string, readonly [client: string, fields: string, stopTick?: number]>> = {
  'a client that starts late': ['file: slow.cjs, after: server, start: 1234', ''],
  'a host with a fixed start': ['file: slow.cjs, start: 1234', 'end: 7777\nexpect: { no-hang: holds }'],
  'a planned fault': ['file: slow.cjs, after: server', 'faults: [{ at: 1234, pause: server1, until: 5678 }]'],
  'an aimed fault': [
    'file: slow.cjs, after: server',
    'faults: [{ aim: { request: any }, do: pause, host: server1, for: 5678 }]',
  ],
  'a hang': ['file: hung.cjs, after: server', ''],
  'a hang after the end': ['file: hung.cjs, after: server', 'end: 1234'],
  'a response after the end': ['file: slow.cjs, after: server', 'end: 1234'],
  'a client that never ends': ['file: endless.cjs, after: server', ''],
  'a condition that counts its calls': [
    'file: waiting.cjs, after: server',
    `end: 1234\nexpect: { no-hang: holds }\n${RESET}`,
  ],
  'a stop': ['file: slow.cjs, after: server', '', 1234],
};

for (const [what, [client, fields, stopTick]] of Object.entries(CASES))
  test(`skipping empty ticks changes neither the events nor the end of a run with ${what}`, async (t) => {
    const text = `services: { server: { file: server.cjs, port: 80 } }\nclients: { client: { ${client} } }\n${fields}`;
    const scenario = loadTestcase(writeProject(t, text, FILES)).build(1);
    const play = (options: SimulationOptions) =>
      runInMacrotask(() => {
        const { digest, world } = simulate(scenario, {}, { ...options, ...(stopTick && { stopTick }) });
        return [`${digest}`, world.now];
      });
    t.deepEqual(await play({}), await play({ snapshotTicks: new Set() }));
  });
