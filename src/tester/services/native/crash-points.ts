/**
 * Passes the records of `tracer/fs/crash_points.c` to the kernel. A `point` holds the call and two paths, separated by NUL.
 * A write is followed by its part, and perhaps by `tearable`. With the number 1, a point is a question in the middle of a step,
 * and the next request only answers it.
 */
import type { FileStep, ProcessPoints } from '../kernel/crash-points.ts';
import type { ProgramInput, ServerOutput, ServerProgram } from './server-program.ts';

const HALT: ProgramInput = { kind: 'halt', connection: 0, number: 0, bytes: new Uint8Array() };

/** @param points undefined for a command that is not the host's service */
export function withCrashPoints(program: ServerProgram, points: ProcessPoints | undefined): ServerProgram {
  const { workingFolder: folder } = program;
  let isAsking = false;
  const pass = ({ bytes }: ServerOutput): boolean => {
    const [words = '', path = '', target] = Buffer.from(bytes).toString().split('\0');
    const [call, part, flag] = words.split(' ') as [FileStep['call'], FileStep['part'], string?];
    return points?.pass({ call, part, isTearable: flag === 'tearable', path, target, folder }) === true;
  };
  return {
    ...program,
    run: (now, inputs) => {
      const wasAsking = isAsking;
      isAsking = points?.isArmed() === true;
      let step = program.run(
        now,
        isAsking === wasAsking
          ? inputs
          : [{ ...HALT, kind: 'ask-at-points', number: Number(isAsking) }, ...inputs],
      );
      while (step.records[0]?.kind === 'point' && step.records[0].number === 1)
        step = program.run(now, pass(step.records[0]) ? [HALT] : []);
      if (!step.records.some(isPoint)) return step;
      for (const record of step.records) if (isPoint(record)) pass(record);
      return { ...step, records: step.records.filter((record) => !isPoint(record)) };
    },
  };
}

function isPoint({ kind }: ServerOutput): boolean {
  return kind === 'point';
}
