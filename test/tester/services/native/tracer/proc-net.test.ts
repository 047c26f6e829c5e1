import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { runProject } from '../../hosting/run-project.ts';
import { TINY_CACHE_YAML } from '../../tiny-cache.ts';

const SCENARIO = `services: { idle: ${TINY_CACHE_YAML} }\nclients: { look: { command: node look.mjs } }`;
const LISTEN = `
  import { execSync } from 'node:child_process';
  import { createSocket } from 'node:dgram';
  import { once } from 'node:events';
  import { readFileSync } from 'node:fs';
  import { connect, createServer } from 'node:net';
  const servers = Array.from({ length: 40 }, (_, index) => createServer().listen(4096 + index, '0.0.0.0'));
  await once(servers.at(-1), 'listening');`;

needs(TRACER).test('/proc/net lists the open sockets of a program, and no others', async (t) => {
  const { log } = await runProject(t, SCENARIO, {
    'look.mjs': `${LISTEN}
      await once(connect(6379, '10.0.0.1'), 'connect');
      await once(createSocket('udp4').bind(53, '127.0.0.1'), 'listening');
      servers[0].close();
      for (const name of ['tcp', 'udp', 'tcp6'])
        for (const row of readFileSync('/proc/net/' + name, 'utf8').trim().split('\\n').slice(1))
          console.log(name, ...row.trim().split(' ').slice(1, 4));
      process.exit();`,
  });
  const rows = log.flatMap((line) => /^look1 prints ((?:tcp|udp).*)/.exec(line)?.[1] ?? []);
  t.is(rows.length, 41);
  t.is(rows[0], 'tcp 00000000:1001 00000000:0000 0A');
  t.regex(rows[39] ?? '', /^tcp 0200000A:\w{4} 0100000A:18EB 01$/);
  t.is(rows[40], 'udp 0100007F:0035 00000000:0000 07');
});

needs(TRACER, 'ss').test('ss names the process that listens on a port', async (t) => {
  const { log } = await runProject(t, SCENARIO, {
    'look.mjs': `${LISTEN}
      process.title = 'server';
      console.log(execSync('ss -nlptH sport = :4100', { encoding: 'utf8' }).replace(process.pid, 'PID'));
      process.exit();`,
  });
  t.regex(log.join('\n'), /LISTEN .* 0\.0\.0\.0:4100 .*\("server",pid=PID,/);
});
