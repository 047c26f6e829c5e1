/** What it costs to refuse an input past its limit, and to read one of ten times the usual size. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../../src/base/lib/assert.ts';
import { HISTORY_FORMATS } from '../check/formats/sample-histories.ts';
import { application } from '../cli/application.ts';
import { OVERSIZED_INPUTS, repeatLines } from '../cli/oversized-inputs.ts';
import { CLUSTER_INPUTS } from '../cluster/cli/oversized-inputs.ts';
import { TESTER_INPUTS } from '../tester/cli/oversized-inputs.ts';
import type { Figure } from './measure.ts';

type Files = Readonly<Record<string, string>>;
type GrowingInput = readonly [
  name: string,
  command: string,
  status: number,
  createFiles: (scale: number) => Files,
];

const APP = 'services:\n  app: { file: a.js, port: 80, envFile: .env }\n';
const GROWING_INPUTS: readonly GrowingInput[] = [
  ...Object.entries(HISTORY_FORMATS).map(
    ([name, format]): GrowingInput => [
      name,
      'check h',
      // Without reads there is nothing to judge, so only reading is measured.
      2,
      (scale) => ({ h: format(Array.from({ length: 10_000 * scale }, (_, index) => `v${index}`)) }),
    ],
  ),
  [
    'dbg.log',
    'grade --log dbg.log --as create',
    2,
    (scale) => ({ 'dbg.log': `131\n${repeatLines(20_000 * scale, () => ' 1.0.0.0:0 [0] APP')}` }),
  ],
  [
    '.env',
    'run a.yaml',
    2,
    (scale) => ({
      'a.yaml': 'services:\n  app: { use: smtp }\nclients:\n  user: { file: a.js, envFile: .env }\n',
      'a.js': '',
      '.env': repeatLines(100 * scale, (index) => `KEY${index}=${btoa(`${Math.sin(index)}`)}`),
    }),
  ],
  // These three are read, and then refused for what they lack.
  [
    'a scenario',
    'run a.yaml',
    3,
    (scale) => ({ 'a.yaml': repeatLines(1000 * scale, (index) => `k${index}: 1`) }),
  ],
  [
    'a compose file',
    'init',
    3,
    (scale) => ({
      'compose.yaml': `x-a: &a [1]\n${repeatLines(500 * scale, (index) => `x-${index}: { a: *a }`)}`,
    }),
  ],
  [
    'OpenAPI',
    'flow --openapi a.yaml',
    3,
    (scale) => ({
      'orrery.yaml': APP,
      'a.yaml': `openapi: 3.0.3\n${repeatLines(1000 * scale, (index) => `x-${index}: { type: string }`)}`,
    }),
  ],
];

export function benchInputs(): readonly Figure[] {
  return [
    ...Object.entries({ ...OVERSIZED_INPUTS, ...CLUSTER_INPUTS, ...TESTER_INPUTS }).map(
      ([name, [command, createFiles]]) => ({
        what: `refusing ${name}`,
        value: measureCpuSeconds(command, 3, createFiles()),
        unit: 's',
        bar: 3,
      }),
    ),
    ...GROWING_INPUTS.map(([name, command, status, createFiles]) => ({
      what: `ten times the size: ${name}`,
      value:
        measureCpuSeconds(command, status, createFiles(10)) /
        measureCpuSeconds(command, status, createFiles(1)),
      unit: '×',
      bar: 12,
    })),
  ];
}

function measureCpuSeconds(command: string, expectedStatus: number, files: Files): number {
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-inputs-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const env = { ...process.env, NODE_OPTIONS: '--max-old-space-size=512', TIMEFORMAT: '%U %S', LC_ALL: 'C' };
  const { status, stderr } = spawnSync(
    'bash',
    ['-c', 'time "$@"', 'bash', application, ...command.split(' ')],
    { cwd, env, encoding: 'utf8' },
  );
  rmSync(cwd, { recursive: true });
  assert(status === expectedStatus, `${command} ended with status ${status}: ${stderr}`);
  const [user, system] = stderr.trim().split(/\s/).slice(-2);
  return Number(user) + Number(system);
}
