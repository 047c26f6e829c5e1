/** What a sweep tells its workers of its testcases, and how a worker loads those from its own copy of the project. */
import { relative, resolve } from 'node:path';
import { readTestcaseText } from '../../../base/os/read-text.ts';
import { badInput, badUsage } from '../../../base/os/user-error.ts';
import { prepareTestcase } from '../../../tester/load.ts';
import { runsServices } from '../../../tester/scenario/runs-services.ts';
import { isWithin } from '../../../tester/services/native/project.ts';
import { describeDifference, hashProject } from '../../../tester/workers/project-files.ts';
import { isUserError } from '../../open/internal-error.ts';
import type { Testcase, TestcaseText } from '../../open/testcase.ts';
import type { QueuedTestcase } from './registry.ts';

/** Leaves out all code, and the text of a scenario of services, which has their variables. */
export function toQueuedTestcase(testcase: Testcase): QueuedTestcase {
  const { program, text, ...source } = testcase.source;
  const hashes = hashProject(testcase);
  if (runsServices(testcase.build(testcase.seed)))
    return { ...source, file: toProjectPath(source.file), hashes };
  if (source.protocol !== undefined)
    return { ...source, text, protocol: toProjectPath(source.protocol), hashes };
  return { ...source, text, hashes, ...(program !== undefined && { file: toProjectPath(source.file) }) };
}

/** @throws UserError unless the file lies below the working directory */
export function toProjectPath(file: string): string {
  if (!isWithin(resolve(file), resolve()))
    throw badUsage('with --queue, start the search in the folder of its project');
  return relative('', file);
}

/** Returns the testcase with this machine's code, or why this machine cannot take part. */
export function openQueuedTestcase({ hashes = [], text, ...source }: QueuedTestcase): TestcaseText | string {
  if (text !== undefined && hashes.length === 0) return { ...source, text };
  try {
    const path = text === undefined ? source.file : (source.protocol ?? '.');
    if (!isWithin(resolve(path), resolve())) throw badInput(`${path} is outside of the worker's folder`);
    const testcase = prepareTestcase({ ...source, text: text ?? readTestcaseText(source.file) });
    return (
      describeDifference(hashes, hashProject(testcase)) ?? testcase.unmeasured?.source ?? testcase.source
    );
  } catch (error) {
    if (!isUserError(error)) throw error;
    return `${error.message}; start the worker in a copy of the project`;
  }
}
