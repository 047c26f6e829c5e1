import { copyFileSync, mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runApplication } from '../../cli/application.ts';
import { writeProject } from '../../cli/project.ts';
import { needs, REDIS } from '../../needs.ts';
import { TRACER } from '../tracer.ts';

const SERVER = `const send = (command) => new Promise((resolve) => {
  const socket = require('net').connect(6379, 'cache').on('data', (reply) => { socket.end(); resolve(reply); });
  socket.write('*' + command.length + '\\r\\n' + command.map((word) => '$' + word.length + '\\r\\n' + word + '\\r\\n').join(''));
});
require('http').createServer(async (request, response) => {
  await send(['SET', 'count', 'x'.repeat((await send(['GET', 'count'])).length)]);
  response.end();
}).listen(3000);`;

for (const [name, title, expected] of [
  ['nodejs', 'has source lines', /server\.js:\d/],
  [
    'other',
    'says why it has no source lines',
    /No source lines are shown, since the application has reported none/,
  ],
] as const)
  needs(TRACER, REDIS, 'curl').test(`a finding under a runtime named ${name} ${title}`, (t) => {
    const folder = writeProject(t, {
      'server.js': SERVER,
      'orrery.yaml': `services:
  cache: { use: redis }
  app: { command: bin/${name} server.js, port: 3000, after: cache }
clients:
  user: { command: "curl -fsS -X POST http://app:3000/count" }`,
    });
    mkdirSync(join(folder, 'bin'));
    copyFileSync(process.execPath, join(folder, 'bin', name));
    // Some builds of Node load their libraries from the folder beside that of the executable.
    symlinkSync(join(dirname(process.execPath), '../lib'), join(folder, 'lib'));
    t.regex(runApplication(['race', '--quick', '--workers', '1'], folder).stdout, expected);
  });
