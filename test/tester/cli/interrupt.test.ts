import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { attempt } from '../../../src/base/lib/attempt.ts';
import { application } from '../../cli/application.ts';
import { writeProject } from '../../cli/project.ts';
import { freePorts } from '../../free-ports.ts';
import { needs } from '../../needs.ts';
import { TRACER } from '../tracer.ts';

const SERVER = `let count = 0;
  require('node:http').createServer((_, response) => response.end(String(++count))).listen(80);`;
const STORE = `const values = {};
  require('node:net').createServer((client) => client.on('error', () => {}).on('data', (line) => {
    const [key, value] = String(line).trim().split(' ');
    if (value) values[key] = value;
    client.write((value ? 'OK' : (values[key] ?? 'not found')) + '\\n');
  })).listen(80);`;
const CLIENTS = `clients: { user: { command: "curl -s -X POST 'http://app/[1-20]'" } }`;
const ROUNDS = `workload: { tcp: { put: '{key} {value}', read: '{key}' } }\nswarm: { rounds: 6 }`;

function listProcessesWith(text: string): readonly string[] {
  return readdirSync('/proc').filter((pid) =>
    attempt(() => readFileSync(`/proc/${pid}/environ`))?.includes(text),
  );
}

/** Signals the process group of a running command, and asserts that all its processes end. */
async function interrupt(t, line, signal, { isDue, listOwn, ...options }) {
  const child = spawn(application, line.split(' '), { ...options, detached: true });
  const closed = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      output += text;
    });
  while (child.exitCode === null && !isDue(output)) await sleep(10);
  t.is(child.exitCode, null, output);
  process.kill(-Number(child.pid), signal);
  const [status] = await closed;
  for (let tries = 0; listOwn().length > 0 && tries < 600; tries += 1) await sleep(50);
  t.deepEqual(listOwn(), []);
  return { status, output };
}

for (const [line, signal, status, isStore] of [
  ['sweep --seeds 80000 --workers 1', 'SIGINT', 2],
  ['explore --workers 1', 'SIGINT', 2],
  ['race --workers 1', 'SIGINT', 2],
  ['run', 'SIGINT', null],
  ['grade --workers 1', 'SIGINT', 2, true],
  ['grade --workers 1', 'SIGKILL', null, true],
  ['shrink', 'SIGINT', null, true],
  ['explain', 'SIGINT', null, true],
  ['verify', 'SIGINT', null, true],
  ['sweep --seeds 80000 --workers 1', 'SIGKILL', null],
] as const)
  needs(TRACER, 'curl').serial(
    `${signal} to the process group of ${line} blames nobody, and leaves no process`,
    async (t) => {
      const mark = `interrupted-${process.pid}`;
      const cwd = writeProject(t, {
        'app.cjs': isStore ? STORE : SERVER,
        'orrery.yaml': `services: { app: { command: node app.cjs, port: 80, env: { TRACED: ${mark} } } }
${isStore ? ROUNDS : CLIENTS}`,
      });
      const result = await interrupt(t, `${line} orrery.yaml`, signal, {
        cwd,
        env: { ...process.env, MARK: mark },
        isDue: () => listProcessesWith(`TRACED=${mark}`).length > 0,
        listOwn: () => listProcessesWith(mark),
      });
      t.is(result.status, status, result.output);
      t.notRegex(result.output, /tracer|bug in Orrery/);
    },
  );

for (const [line, signal, rest, folder] of [
  ['run', 'SIGINT', CLIENTS, 'out/orrery/1/node-logs'],
  ['sweep --seeds 2', 'SIGTERM', ROUNDS, 'out/orrery/baseline'],
  ['grade', 'SIGINT', ROUNDS, 'out/orrery/baseline'],
] as const)
  needs(TRACER, 'curl').serial(`${signal} during the start of ${line} saves the logs`, async (t) => {
    const mark = `starting-${process.pid}`;
    const cwd = writeProject(t, {
      'app.sh': `echo unknown peer; sleep 1; LATE=${mark} exec sh -c 'while :; do sleep 0.001; done'`,
      'orrery.yaml': `services: { app: { command: sh app.sh, port: 80, ready: { output: never } } }\n${rest}`,
    });
    const { output } = await interrupt(t, `${line} orrery.yaml`, signal, {
      cwd,
      env: { ...process.env, MARK: mark },
      isDue: () => listProcessesWith(`LATE=${mark}`).length > 0,
      listOwn: () => listProcessesWith(mark),
    });
    t.true(output.includes(`the logs of the hosts so far are in ${folder}\n`), output);
    t.regex(readFileSync(`${cwd}/${folder}/app1.log`, 'utf8'), /\| unknown peer$/m);
  });

for (const [line, text, status] of [
  ['cluster --nodes 1 --port PORT', 'ready', 0],
  ['torture kill.yaml --time 10m', 'crash', 2],
  ['init', 'Starting a draft', null],
] as const)
  for (const signal of ['SIGINT', 'SIGKILL'])
    needs(TRACER).serial(`${signal} to the process group of ${line} leaves no process`, async (t) => {
      const cwd = realpathSync(
        writeProject(t, {
          'package.json': '{ "scripts": { "start": "node app.cjs" } }',
          'app.cjs': `while (true); ${SERVER}`,
          'kill.yaml': `title: A node is down
profile: lan
cluster: { nodes: 3 }
workload: { kind: registers, clients: 1, think: 100 }
faults: [{ at: 100, crash: n1, until: 9000 }]
heal: 10000
expect: { convergence: holds }`,
        }),
      );
      const listOwn = () =>
        readdirSync('/proc').filter((pid) => attempt(() => readlinkSync(`/proc/${pid}/cwd`)) === cwd);
      const result = await interrupt(t, line.replace('PORT', String(await freePorts(2))), signal, {
        cwd,
        isDue: (output) => output.includes(text) && listOwn().length > 1,
        listOwn,
      });
      t.is(result.status, signal === 'SIGINT' ? status : null, result.output);
    });
