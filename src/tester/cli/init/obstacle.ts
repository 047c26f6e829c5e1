/** Ends an `init` that needs its owner: marks one line of the scenario, and says what to write there. */

import { createHash } from 'node:crypto';
import type { ExitStatus } from '../../../base/os/exit-status.ts';
import { applicationCommand } from '../../../base/os/home.ts';
import { err, out } from '../../../cli/output.ts';
import { sanitizeOutput } from '../../../sim/trace/format/name.ts';
import { FILE, printScenario, writeScenario } from './scenario-file.ts';
import { type FieldPath, findLine, readFields } from './scenario-text.ts';
import type { Start } from './start-draft.ts';

export interface Obstacle {
  readonly status: ExitStatus;
  /** The scenario so far. */
  readonly text: string;
  readonly problem: string;
  /** What the programs have said. Neither this nor `error` enters the file, since they may hold secrets. */
  readonly evidence?: readonly string[];
  readonly error?: string | undefined;
  readonly field: FieldPath;
  /** What to write there. */
  readonly advice: readonly string[];
  /** Shell commands that may make the edit needless. */
  readonly steps?: readonly string[];
  /** Whether it lies in a start script, so that no Compose profile would help. */
  readonly isOfScript?: boolean;
}

/** It must not look like the field `init` of a database, which an owner may have commented out. */
const NOTE = '# <init> ';
const SEAL = `${NOTE}While this file is unchanged, --continue drafts it anew. `;

const NODE_ADVICE = [
  'Write the command that runs one node in the foreground, from a program that is already built. Examples:',
  `  command: ./store --id \${index} --listen \${host}:8000 --peers \${others:{host}:8000}`,
  `  command: ./store --port 800\${index} --cluster localhost:8001,localhost:8002,localhost:8003`,
  `  command: sh -c 'ID=\${index} exec ./store $([ \${index} = 1 ] || echo --join db1:8000)'`,
  `Each node has its own host and disk. On the second host of db, \${host} is db2, \${address} its IP address,`,
  `\${index} 2, \${index-1} 1, \${others} db1,db3, and \${peers:{index}={host}:80} 1=db1:80,2=db2:80,3=db3:80.`,
  `For a configuration file, add the line files: { node.conf: "id = \${index}\\n" }.`,
  'init corrects the port. Remove that line only if the nodes speak nothing but UDP.',
];

export function formatContinue(): string {
  return `${applicationCommand()} init --continue`;
}

/** Blames the command of a service or client, by default that of the first service which has one. */
export function blameCommand(text: string, blamed?: string): Pick<Obstacle, 'text' | 'field' | 'advice'> {
  const { services = {}, clients = {}, workload } = readFields(text);
  const name = blamed ?? Object.keys(services).find((one) => !services[one]?.use) ?? '';
  const isShared = workload !== undefined && (services[name]?.hosts ?? 1) > 1;
  const advice = [
    `Correct how ${name} starts, or install what is missing. The command runs on this machine's files, not in an image.`,
    'For example: command: env MODE=test ./bin/server --listen 0.0.0.0:8000',
    ...(Object.keys(services).length === 1
      ? [
          `If it is a node of a replicated store, add hosts: 3, and use \${index} and \${others:{host}:8000} in the command.`,
        ]
      : []),
    ...(workload === undefined
      ? []
      : ['Correct the other nodes likewise, if they have commands of their own.']),
  ];
  const field = [name in clients ? 'clients' : 'services', name, 'command'];
  return { text, field, advice: isShared ? NODE_ADVICE : advice };
}

export function explainStart(text: string, { status, lines, error, blamed }: Start): Obstacle {
  return {
    ...blameCommand(text, blamed),
    status,
    problem: 'The start did not succeed.',
    evidence: lines,
    error,
  };
}

/** @param author who has written the text */
export function reportObstacle(obstacle: Obstacle, author: 'init' | 'owner'): ExitStatus {
  const { text, problem, evidence = [], error, field, advice, steps = [] } = obstacle;
  const [lines, index] = [text.split('\n'), findLine(text, field) - 1];
  const indent = /^ */.exec(lines[index] ?? '')?.[0];
  const notes = [...advice, 'TODO: edit the next line, and run `orrery init --continue`.'];
  const comments = notes.map((note) => indent + NOTE + note.replace(/\s/g, ' '));
  const marked = lines.toSpliced(index, 0, ...comments).join('\n');
  writeScenario(author === 'init' ? seal(marked) : marked);
  if (author === 'init') printScenario(text);
  out.lines([
    sanitizeOutput(problem),
    ...evidence.flatMap((one) => one.split('\n')).map((line) => `  ${sanitizeOutput(line)}`),
  ]);
  if (error !== undefined) err.line(error);
  const place = `line ${index + 1 + notes.length} of ${FILE}:`;
  out.lines([
    '',
    ...(steps.length > 0
      ? ['Run:', ...steps.map((step) => `  ${step}`), `Or edit ${place}`]
      : [`Edit ${place}`]),
    `  ${lines[index]?.trim()}`,
    ...advice,
    'Then:',
    `  ${formatContinue()}`,
  ]);
  return obstacle.status;
}

export function seal(text: string): string {
  return `${text}${SEAL}${createHash('sha256').update(text).digest('hex').slice(0, 12)}\n`;
}

/** Whether nothing in a scenario is its owner's. */
export function isUnchanged(text: string): boolean {
  return text === seal(text.slice(0, text.lastIndexOf(SEAL)));
}

export function removeNotes(text: string): string {
  return text.replace(new RegExp(`^ *${NOTE}.*\r?\n?`, 'gm'), '');
}
