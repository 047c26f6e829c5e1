/** What the command line says about real programs that do not repeat, or that take long. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { application, runApplication } from '../../../cli/application.ts';
import { createFiles } from './files/run-command.ts';
import { traced } from './tracer/traced.ts';

/** Sweeps three seeds of a Maelstrom node, which counts its starts in a real file and then runs `script`. */
function sweepNode(t: ExecutionContext, script: string, expected: 'holds' | 'broken') {
  const node = `#!/bin/sh
echo >>"$(dirname "$0")/starts"
${script}
exec sed -uE 's/"src"/"DEST"/; s/"dest"/"src"/; s/"DEST"/"dest"/; s/"msg_id"/"in_reply_to"/; s/("type":"[a-z]+)/\\1_ok/'`;
  const scenario = {
    title: 'echo',
    protocol: { command: './node', speaks: 'maelstrom' },
    cluster: { nodes: 1 },
    maelstrom: { workload: 'echo', ticks: 100, rate: 100 },
    expect: { echo: expected },
  };
  const folder = createFiles(t, { node, 'run.json': JSON.stringify(scenario) });
  const { status, stdout } = runApplication(
    ['sweep', 'run.json', '--seeds', '1..3', '--workers', '1'],
    folder,
  );
  const warnedOf = /a second run of (.*) differed/.exec(stdout)?.[1];
  return { status, warnedOf, runs: readFileSync(join(folder, 'starts')).length };
}

const LEAVE_SEED = 'sleep 0.0$(wc -l <"$(dirname "$0")/starts")';

traced('a sweep runs one seed of a real program twice', 'sed --version', (t) => {
  t.deepEqual(sweepNode(t, '', 'holds'), { status: 0, warnedOf: undefined, runs: 4 });
  t.deepEqual(sweepNode(t, LEAVE_SEED, 'holds'), { status: 0, warnedOf: 'seed 1', runs: 4 });
});

traced('a sweep repeats one seed of a real program for each kind of failure', 'sed --version', (t) => {
  t.deepEqual(sweepNode(t, LEAVE_SEED, 'broken'), { status: 1, warnedOf: 'seed 1', runs: 4 });
  const failLater = '[ $(wc -l <"$(dirname "$0")/starts") -le 2 ] || exit 1';
  t.deepEqual(sweepNode(t, failLater, 'holds'), { status: 1, warnedOf: undefined, runs: 5 });
});

traced('a long run shows its time and its busiest host on a terminal', 'script -V', (t) => {
  const scenario = {
    title: 'slow',
    services: {
      idle: { command: 'sleep 9' },
      slow: { command: 'sh slow', start: 300, limits: { cpuSeconds: 2 } },
    },
    end: 1000,
  };
  const folder = createFiles(t, { slow: 'while :; do :; done', 'run.json': JSON.stringify(scenario) });
  const { stdout } = spawnSync('script', ['-qc', `'${application}' run.json`, '/dev/null'], {
    cwd: folder,
    encoding: 'utf8',
  });
  t.regex(stdout, /0\.3 of 1\.0 s simulated; slow1 takes \d+% of the real time/);
});
