import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { APPLICATION_FILE } from '../../../src/base/os/home.ts';
import type { RaceSchedule } from '../../../src/tester/plan/race-schedule.ts';
import { SHORT_RUNS } from '../../cli/application.ts';
import { writeProject } from '../services/hosting/run-project.ts';

const COUNTER = {
  'app.js': `
    const socket = require('node:net').connect(6379, 'redis').setEncoding('utf8');
    const waiting = [];
    socket.on('data', (text) => { for (const [reply] of text.matchAll(/\\$-1|\\$\\d+\\r\\n.*|[+:].*/g)) waiting.shift()(reply); });
    const call = (...words) => new Promise((resolve) => {
      waiting.push(resolve);
      socket.write('*' + words.length + '\\r\\n' + words.map((word) => '$' + word.length + '\\r\\n' + word + '\\r\\n').join(''));
    });
    let [running, turn, loginSocket] = [0, Promise.resolve()];
    if (process.env.IS_SINGLE) call('INCR', 'hosts').then((reply) => reply === ':1' || process.exit(0));
    require('node:http').createServer(async ({ url, socket: client }, response) => {
      const refuse = () => void response.writeHead(401).end();
      if (url === '/login') return void response.end(void (loginSocket = client));
      if (url === '/add-on-connection' && client !== loginSocket) return refuse();
      if (url === '/add-on-host' && loginSocket === undefined) return refuse();
      if (url === '/log') return call('INCR', 'log').then(refuse);
      if (url === '/mail') require('node:net').connect(25, 'mail').end('HELO app\\r\\n');
      if (url === '/later') return call('INCR', 'a').then(() => { call('INCR', 'b'); response.end(); });
      if (url === '/two') return call('INCR', 'a').then(() => call('INCR', 'b')).then(() => response.end());
      if (url === '/add-on-host' || url === '/add-locked') {
        const earlier = turn;
        turn = new Promise((resolve) => response.on('finish', resolve));
        await earlier;
      }
      running += 1;
      const count = Number((await call('GET', 'count')).split('\\n')[1] ?? 0);
      if (url === '/hang' && running > 1) return;
      if (url === '/die' && running > 1) throw new Error('two at once');
      if (url !== '/read') await (url.startsWith('/add') ? call('SET', 'count', String(count + 1)) : call('INCR', 'count'));
      running -= 1;
      response.end();
    }).listen(80);`,
  'mail.js': `require('node:net').createServer((socket) => socket.resume()).listen(25);`,
};

export const ENVIRONMENT = { ...process.env, ...SHORT_RUNS };

/** Runs the command on a small application whose flow requests `path` last. */
export function raceCounter(
  t: Parameters<typeof writeProject>[0],
  method: string,
  path: string,
  earlier: readonly string[] = [],
) {
  const env = path === '/add-locked' ? '{ IS_SINGLE: 1 }' : '{}';
  // Each search waits 65 s of virtual time for a server that is unused. `/incr` shows that it still passes.
  const mail = ['/mail', '/incr'].includes(path) ? 'mail: { file: mail.js, port: 25 }, ' : '';
  const first = (path.startsWith('/add-on') ? ['/login'] : earlier)
    .map((one) => `await send('${one}');`)
    .join('');
  const file = writeProject(
    t,
    `services: { redis: { use: redis }, ${mail}app: { file: app.js, port: 80, after: redis, env: ${env} } }\nclients: flow.mjs`,
    {
      ...COUNTER,
      'flow.mjs': `import { request } from 'node:http';
const send = (path) => new Promise((resolve) => request('http://app' + path, { method: '${method}' }, (response) => response.resume().on('end', resolve)).end());
${first} await send("${path}");`,
    },
  );
  const cwd = dirname(file);
  const run = (...words: string[]) =>
    spawnSync(process.execPath, [APPLICATION_FILE, ...words], { cwd, encoding: 'utf8', env: ENVIRONMENT });
  return { cwd, run, read: (name: string) => readFileSync(join(cwd, name), 'utf8') };
}

/** Writes the scenario of a finding in the second request of a flow. */
export function saveFinding(t: ExecutionContext, path: string, schedule?: RaceSchedule) {
  const project = raceCounter(t, 'POST', path, ['/read']);
  const route = `POST ${path}`;
  appendFileSync(
    join(project.cwd, 'orrery.yaml'),
    `\nrace: ${JSON.stringify({ route, beside: route, schedule })}`,
  );
  return project;
}

/** Starts a command, and waits until it has printed `text`. */
export async function startUntil(t: ExecutionContext, cwd: string, words: readonly string[], text: string) {
  const child = spawn(process.execPath, [APPLICATION_FILE, ...words], { cwd, env: ENVIRONMENT });
  t.teardown(() => void child.kill());
  const closed = once(child, 'close');
  let output = '';
  const printed = new Promise<void>((resolve) =>
    child.stdout.on('data', (chunk) => {
      output += chunk;
      if (output.includes(text)) resolve();
    }),
  );
  await Promise.race([printed, closed]);
  return { child, closed, getOutput: () => output };
}
