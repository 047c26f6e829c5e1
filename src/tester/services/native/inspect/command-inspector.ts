import type { Breakpoint, SystemCall } from '../../../../sim/trace/breakpoint.ts';
import type { Origin } from '../../../../sim/trace/socket-event.ts';
import type { CoreFile, ProgramInspector } from '../../kernel/program.ts';
import { listLines } from '../origins/choose-frames.ts';
import { OriginReports, parseStack } from '../origins/origin-reports.ts';
import {
  NANOSECONDS_PER_TICK,
  type ProgramInput,
  type ServerOutput,
  type ServerProgram,
  type ServerStep,
} from '../server-program.ts';
import { copyOwnFiles } from './copy-own-files.ts';
import { type StoppedThread, writeCore } from './core-file.ts';

/** What the process of a command does with the records that come before a pause. */
interface RecordHandler {
  handle(record: ServerOutput): void;
  nameConnection(id: number): string | undefined;
}

const IDLE: ServerStep = { records: [], wakeAt: undefined };
const END_OF_STALLS: ProgramInput = { kind: 'preempt', connection: 0, number: 0, bytes: new Uint8Array() };
const THREAD_DUMP_MS = 50;

/** Runs a command in place of its `ServerProgram`, and pauses it for a breakpoint. */
export class CommandInspector implements ProgramInspector {
  readonly #breakpoint: Breakpoint;
  readonly #program: ServerProgram;
  readonly #handler: RecordHandler;
  #now = 0;
  /** Set during a pause. */
  #threads: readonly StoppedThread[] | undefined;
  /** The latest report of the hook of each thread. The threads of Node's pool have none. */
  readonly #origins = new Map<number, Origin | undefined>();

  constructor(breakpoint: Breakpoint, program: ServerProgram, handler: RecordHandler) {
    this.#breakpoint = breakpoint;
    this.#program = program;
    this.#handler = handler;
  }

  run(now: number, inputs: readonly ProgramInput[]): ServerStep {
    if (this.#threads !== undefined) return IDLE;
    this.#now = now;
    if (Math.floor(now / NANOSECONDS_PER_TICK) !== this.#breakpoint.tick)
      return this.#program.run(now, inputs);
    for (let step = this.#send('step-calls', inputs); ; step = this.#program.run(now, [])) {
      const pause = step.records.find(({ kind }) => kind === 'pause');
      if (pause === undefined) return step;
      for (const record of step.records)
        if (record !== pause && record.kind !== 'thread' && !this.#takeOrigin(record))
          this.#handler.handle(record);
      this.#threads = listThreads(step);
      if (this.#breakpoint.onPause(this.#parseCall(pause))) return IDLE;
      this.#threads = undefined;
    }
  }

  saveFiles(folder: string): void {
    copyOwnFiles(this.#program.getFolderPath(), folder);
  }

  saveCores(folder: string, thread?: number): readonly CoreFile[] {
    this.#threads ??= listThreads(this.#send('pause'));
    const threads = this.#threads.toSorted((a, b) => Number(b.id === thread) - Number(a.id === thread));
    return [...new Set(threads.map(({ process }) => process))].map((id) =>
      writeCore(
        threads.filter(({ process }) => process === id),
        folder,
        this.#program.getFolderPath(),
      ),
    );
  }

  readScriptStacks(thread?: number): readonly (readonly string[])[] {
    const [caller] = this.#threads ?? [];
    if (caller !== undefined) return [listLines(this.#origins.get(caller.id))];
    // The program may have used up the time of its last step.
    this.#now += NANOSECONDS_PER_TICK;
    for (const record of this.#send('report-stacks', [END_OF_STALLS]).records) this.#takeOrigin(record);
    return (thread ? [this.#origins.get(thread)] : [...this.#origins.values()]).map(listLines);
  }

  readJavaStack(thread: number): readonly string[] {
    let inputs: readonly ProgramInput[] = [
      END_OF_STALLS,
      { ...END_OF_STALLS, kind: 'dump-threads', connection: thread },
    ];
    let output = '';
    for (let ms = 0; ms < THREAD_DUMP_MS; ms += 1) {
      this.#now += NANOSECONDS_PER_TICK;
      const { records, ended } = this.#program.run(this.#now, inputs);
      for (const { kind, bytes } of records) if (kind === 'output') output += Buffer.from(bytes);
      if (ended) break;
      inputs = [];
    }
    return parseJavaStack(output, thread);
  }

  #send(kind: ProgramInput['kind'], inputs: readonly ProgramInput[] = []): ServerStep {
    return this.#program.run(this.#now, [
      { kind, connection: 0, number: 0, bytes: new Uint8Array() },
      ...inputs,
    ]);
  }

  #takeOrigin({ kind, connection: thread, bytes }: ServerOutput): boolean {
    if (kind === 'file-stack')
      this.#origins.set(thread, parseStack(bytes, this.#program.workingFolder).origin);
    else if (kind === 'file-origin')
      this.#origins.set(thread, new OriginReports().parseFileOrigin(bytes)?.origin);
    else return false;
    return true;
  }

  #parseCall({ connection: id, bytes }: ServerOutput): SystemCall | undefined {
    const [kind, connection] = [`${Buffer.from(bytes)}`, this.#handler.nameConnection(id)];
    if (kind === 'exit') return { kind };
    return connection !== undefined && (kind === 'send' || kind === 'receive')
      ? { kind, connection }
      : undefined;
  }
}

/** Finds a thread's frames in the thread dump of a JVM. For a carrier, those are the frames of its virtual thread. */
export function parseJavaStack(dump: string, thread: number): readonly string[] {
  // Newer versions print the ID as a decimal number. A carrier has it only in brackets.
  const header = new RegExp(` nid=(?:0x${thread.toString(16)}|${thread}) |" #\\d+ \\[${thread}\\] `);
  const entry = dump.split('\n\n').find((text) => header.test(text)) ?? '';
  const frames = entry.split('Mounted virtual thread').at(-1) ?? '';
  return [...frames.matchAll(/^\tat (.+)\((.+)\)$/gm)].map(([, name, place]) => `${name} (${place})`);
}

function listThreads({ records }: ServerStep): readonly StoppedThread[] {
  return records
    .filter(({ kind }) => kind === 'thread')
    .map(({ connection: id, number: realId, bytes }) => {
      const state = Buffer.from(bytes);
      return { id, realId, process: state.readInt32LE(), registers: state.subarray(8) };
    });
}
