import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { type PrintedRun, runPrograms } from '../../node/run-programs.ts';
import { compile, PROGRAMS } from './record-program.ts';
import { traced } from './traced.ts';

const SOURCES = join(PROGRAMS, 'sockets');
const CASES = readdirSync(SOURCES).flatMap(
  (file) => readFileSync(join(SOURCES, file), 'utf8').match(/(?<=^CASE\()\w+/gm) ?? [],
);

let compiled: string | undefined;
function getFolder(): string {
  compiled ??= compile('sh', '-c', 'cc -w -o "$OUT/sockets" sockets/*.c');
  return compiled;
}

function simulate(t: ExecutionContext): Promise<PrintedRun> {
  return runPrograms(t, {}, { services: { app: { command: join(getFolder(), 'sockets') } } });
}

async function runBothWays(t: ExecutionContext) {
  const real = execFileSync(join(getFolder(), 'sockets'), { cwd: getFolder(), encoding: 'utf8' }).split('\n');
  const { printed, digest } = await simulate(t);
  return { real, simulated: printed.map((line) => line.replace('app1: ', '')), digest };
}

let runs: ReturnType<typeof runBothWays> | undefined;

traced('the programs with sockets repeat their run', 'cc --version', async (t) => {
  runs ??= runBothWays(t);
  t.true(CASES.length >= 25);
  t.is((await runs).digest, (await simulate(t)).digest);
});

for (const name of CASES)
  traced(`${name} prints the same with and without the tracer`, 'cc --version', async (t) => {
    runs ??= runBothWays(t);
    const { real, simulated } = await runs;
    const select = (lines: readonly string[]) => lines.filter((line) => line.startsWith(`${name}: `));
    t.is(select(real).at(-1), `${name}: status = 0`);
    t.deepEqual(select(simulated), select(real));
  });
