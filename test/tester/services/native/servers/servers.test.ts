/** Real servers get a workload, lose power and restart, and a seed repeats that for any user on a busy machine. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { runAndJudge } from '../../../../../src/runner/run/judge-run.ts';
import { formatTraceLine } from '../../../../../src/runner/run/trace.ts';
import type { TraceEvent } from '../../../../../src/sim/trace/event.ts';
import { prepareTestcase } from '../../../../../src/tester/load.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { createFiles, runIn } from '../files/run-command.ts';
import { compile } from '../tracer/record-program.ts';
import { GO } from '../tracer/runtimes.ts';
import { tracedSerially } from '../tracer/traced.ts';
import { checkOut, DATABASES, listClientLines, planPowerFailure, SERVER_FILES } from './servers.ts';

const IS_SOAK = Boolean(process.env['SOAK']);
const RUNS = IS_SOAK ? 10 : 2;

// In the normal suite the other tests are the load. This one ends when its input closes.
if (IS_SOAK)
  test.before(() => {
    const load = spawn('sh', ['-c', 'while :; do :; done & read line; kill $!'], {
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    load.unref();
  });

type OnEvent = (event: TraceEvent) => void;

/** Returns what makes the listener of each run. If the test fails in any way, the traces are saved in `out`. */
function keepTraces(t: ExecutionContext): () => OnEvent {
  const traces: string[][] = [];
  t.teardown(() => {
    if (t.passed) return;
    mkdirSync(join(repositoryRoot, 'out'), { recursive: true });
    const folder = mkdtempSync(join(repositoryRoot, 'out/failed-repeat-'));
    for (const [index, lines] of traces.entries())
      writeFileSync(join(folder, `${index + 1}.ndjson`), `${lines.join('\n')}\n`);
    t.log(`the trace of each run is in ${folder}`);
  });
  return () => {
    const lines: string[] = [];
    traces.push(lines);
    return (event) => void lines.push(formatTraceLine(event));
  };
}

/** Runs a scenario `RUNS` times, each with another checkout, HOME and PATH, and expects the same result. */
async function repeat<Result>(
  t: ExecutionContext,
  run: (folder: string, onEvent: OnEvent) => Result | Promise<Result>,
): Promise<Result> {
  const startTrace = keepTraces(t);
  const first = await run(checkOut(t), startTrace());
  const { PATH, HOME } = process.env;
  t.teardown(() => void Object.assign(process.env, { PATH, HOME }));
  for (let count = 1; count < RUNS; count += 1) {
    const bin = `${'tools/'.repeat(count * count)}bin`;
    const home = createFiles(t, { [`${bin}/tool`]: '#!/bin/sh' });
    Object.assign(process.env, { HOME: home, PATH: [join(home, bin), PATH, '/nowhere'].join(delimiter) });
    t.deepEqual(await run(checkOut(t, count), startTrace()), first);
  }
  return first;
}

const { etcd: _, ...REPEATED } = DATABASES;

for (const [name, database] of Object.entries(REPEATED))
  tracedSerially(
    `${name} keeps acknowledged writes in a power failure, and repeats`,
    database.needs,
    async (t) => {
      const { printed, digest } = await repeat(t, (folder, onEvent) =>
        runIn(folder, planPowerFailure(database, 1), 1, onEvent),
      );
      t.log(`${RUNS} runs: ${digest}`);
      t.deepEqual(listClientLines(printed), ['kept']);
    },
  );

const PROXIES = { nginx: 'nginx -e stderr -p /srv -c nginx.conf', haproxy: 'haproxy -db -f haproxy.cfg' };

for (const [name, command] of Object.entries(PROXIES))
  tracedSerially(
    `${name} hides a backend that is down, restarts, and repeats`,
    `/usr/sbin/${name} -v`,
    async (t) => {
      const fields = {
        services: {
          backend: { file: 'backend.mjs', hosts: 2 },
          app: { command },
          client: { file: 'proxy-client.mjs' },
        },
        faults: [
          { at: 1000, crash: 'backend1', until: 2400 },
          { at: 2500, crash: 'app1', until: 2600 },
        ],
        end: 4000,
      };
      const { printed, digest } = await repeat(t, (folder, onEvent) => runIn(folder, fields, 1, onEvent));
      t.log(`${RUNS} runs: ${digest}`);
      t.deepEqual(listClientLines(printed), ['backend1,backend2', 'backend2', 'backend1,backend2']);
    },
  );

tracedSerially(
  'a Go node with timeouts and a ticker gossips past a crash, and repeats',
  GO.needs,
  async (t) => {
    const built = compile('sh', '-c', 'go build -o "$OUT/node" "$0"', join(SERVER_FILES, 'broadcast.go'));
    const text = JSON.stringify({
      title: 'gossip',
      protocol: { command: './node', speaks: 'maelstrom' },
      cluster: { nodes: 3 },
      network: { latency: { min: 1, max: 100 } },
      maelstrom: { workload: 'broadcast', ticks: 2000, rate: 20 },
      faults: [{ at: 20, crash: 'n1', until: 600 }],
      expect: { broadcast: 'holds' },
    });
    const { met, digest } = await repeat(t, (folder, onEvent) => {
      // A child of another test could inherit our descriptor of the copy, and Linux would then refuse to run it.
      execFileSync('cp', [join(built, 'node'), folder]);
      const { judged, digest } = runAndJudge(
        prepareTestcase({ file: join(folder, 'run.json'), text }).build(1),
        onEvent,
      );
      return { met: judged.met, digest };
    });
    t.log(`${RUNS} runs: ${digest}`);
    t.is(met, 'yes');
  },
);
