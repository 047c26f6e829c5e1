import type { ProgramInput } from '../../../../../src/tester/services/native/server-program.ts';
import { TracedProgram } from '../../../../../src/tester/services/native/traced-program.ts';
import { planServer, tracer } from './record-program.ts';
import { traced } from './traced.ts';

const MS = 1e6;
const ECONNRESET = 104;

/** The peer's port is the id of its connection. */
function accept(connection: number): ProgramInput {
  return { kind: 'accept', connection, number: 80, bytes: Buffer.from(`10.0.0.2 ${connection} 10.0.0.1\n`) };
}

function reset(connection: number): ProgramInput {
  return { kind: 'reset', connection, number: ECONNRESET, bytes: Buffer.alloc(0) };
}

/** The title, the case of `programs/listeners.py`, and what arrives before the server accepts. */
const CASES: readonly (readonly [string, string, readonly ProgramInput[]])[] = [
  ['processes that share a listening socket accept each peer once', 'forked', [accept(3), accept(5)]],
  ['two sockets that listen on one port accept each peer once', 'same-port', [accept(3), accept(5)]],
  ['a server that listens anew accepts the peers that still wait', 'reopened', [accept(3), accept(5)]],
  ['a server can bind the port that it has just closed', 'rebound', [accept(3), accept(5)]],
  ['a second listener takes over the peers when the first closes', 'first-closed', [accept(3), accept(5)]],
  ['a listener keeps its port and its peers when a second closes', 'second-closed', [accept(3), accept(5)]],
  [
    'a server skips a peer that has reset its connection',
    'plain',
    [accept(1), accept(3), accept(5), reset(1)],
  ],
];

for (const [title, name, early] of CASES)
  traced(title, 'python3 --version', (t) => {
    const server = new TracedProgram(tracer ?? '', planServer(['python3', 'listeners.py', name]));
    t.teardown(() => server.kill());
    /** Delivers the records, runs the server until `endMs`, and returns the lines that it printed. */
    const run = (startMs: number, endMs: number, records: readonly ProgramInput[]) => {
      const steps = [server.run(startMs * MS, records)];
      for (let now = steps[0]?.wakeAt; now !== undefined && now < endMs * MS; now = steps.at(-1)?.wakeAt)
        steps.push(server.run(now, []));
      t.is(steps.at(-1)?.ended, undefined);
      const replies = steps.flatMap((step) => step.records);
      t.not(replies.findLast(({ kind }) => kind.endsWith('listen'))?.kind, 'unlisten');
      const output = replies.filter(({ kind }) => kind === 'output');
      return `${Buffer.concat(output.map(({ bytes }) => bytes))}`.split('\n').slice(0, -1).toSorted();
    };
    run(0, 100, []);
    t.deepEqual(run(100, 2000, early), ['3', '5']);
    t.deepEqual(run(2000, 3000, [accept(7)]), ['7']);
  });
