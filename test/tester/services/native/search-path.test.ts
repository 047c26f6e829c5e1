import { delimiter, join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { createFiles, runIn } from './files/run-command.ts';
import { tracedSerially } from './tracer/traced.ts';

/** Runs `script` in a project, for a user whose PATH begins with a folder of these programs. */
async function runWithTools(t: ExecutionContext, tools: Readonly<Record<string, string>>, script: string) {
  const { PATH } = process.env;
  const bin = createFiles(t, tools);
  process.env['PATH'] = [join(bin, 'shims'), bin, join(bin, 'missing'), PATH].join(delimiter);
  try {
    return {
      bin,
      ...(await runIn(createFiles(t, { script }), { services: { app: { command: 'sh script' } } })),
    };
  } finally {
    process.env['PATH'] = PATH;
  }
}

tracedSerially("a server's environment does not depend on the user's PATH", 'sh -c true', async (t) => {
  const { lines } = await runWithTools(t, {}, 'env');
  t.true(lines.some((line) => line.startsWith('PATH=/run/bin:')));
  t.deepEqual((await runWithTools(t, { tool: '#!/bin/sh' }, 'env')).lines, lines);
});

tracedSerially(
  "a server finds the programs of the user's PATH, under their own paths",
  'sh -c true',
  async (t) => {
    const tool = '#!/bin/sh\necho "$0" "$1"';
    const { bin, lines } = await runWithTools(
      t,
      { tool, date: tool, uname: 'not executable' },
      'tool "a  b"; date c; uname',
    );
    t.deepEqual(lines, [`${bin}/tool a  b`, `${bin}/date c`, 'Linux']);
  },
);

tracedSerially('a shim finds the next program of its name, or none', 'sh -c true', async (t) => {
  const shim = `#!/bin/sh
[ -z "$IS_REPEATED" ] || exit
export IS_REPEATED=1
PATH=$(echo "$PATH" | sed "s|\${0%/*}:||") exec "\${0##*/}"`;
  const { lines } = await runWithTools(
    t,
    { 'shims/tool': shim, 'shims/uname': shim, 'shims/absent': shim, tool: '#!/bin/sh\necho hello' },
    'tool; uname; absent 2>&1; true',
  );
  t.deepEqual(lines, ['hello', 'Linux', 'absent: not found']);
});
