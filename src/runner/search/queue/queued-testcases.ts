/** What a sweep tells its workers of its testcases, and how a worker loads those from its own copy of the project. */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, relative, resolve } from 'node:path';
import { attempt } from '../../../base/lib/attempt.ts';
import { isWithin } from '../../../base/os/is-within.ts';
import { readTestcaseText } from '../../../base/os/read-text.ts';
import { badInput, badUsage } from '../../../base/os/user-error.ts';
import { listProtocolSources } from '../../../systems/protocol/load/bundle.ts';
import { isUserError } from '../../open/internal-error.ts';
import type { Loader } from '../../open/load.ts';
import type { FileHash, Testcase, TestcaseText } from '../../open/testcase.ts';
import type { QueuedTestcase } from './registry.ts';

/** Leaves out all code, and the text of a scenario of services, which has their variables. */
export function toQueuedTestcase(testcase: Testcase): QueuedTestcase {
  const { program, text, ...source } = testcase.source;
  const hashes = hashProject(testcase);
  if (testcase.build(testcase.seed).system !== undefined)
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
export function openQueuedTestcase(
  { hashes = [], text, ...source }: QueuedTestcase,
  loader: Loader,
): TestcaseText | string {
  if (text !== undefined && hashes.length === 0) return { ...source, text };
  try {
    const path = text === undefined ? source.file : (source.protocol ?? '.');
    if (!isWithin(resolve(path), resolve())) throw badInput(`${path} is outside of the worker's folder`);
    const testcase = loader.prepareTestcase({ ...source, text: text ?? readTestcaseText(source.file) });
    return describeDifference(hashes, hashProject(testcase)) ?? testcase.unmeasured ?? testcase.source;
  } catch (error) {
    if (!isUserError(error)) throw error;
    return `${error.message}; start the worker in a copy of the project`;
  }
}

/** A worker with other code would decide the verdict. Returns nothing for a testcase of the built-in store. */
export function hashProject(testcase: Testcase): readonly FileHash[] {
  const { program = '', protocol } = testcase.unmeasured ?? testcase.source;
  return (
    testcase.hashProject?.() ?? hashFiles([...listProtocolSources(program), ...(protocol ? [protocol] : [])])
  );
}

/** Files of variables are left out, since they hold secrets. */
export function hashFiles(paths: readonly string[]): readonly FileHash[] {
  return [...new Set(paths.map((path) => resolve(path)))].flatMap((path): readonly FileHash[] => {
    const content = /^\.env(?:\.|$)|\.env$/.test(basename(path))
      ? undefined
      : attempt(() => readFileSync(path));
    return content ? [[isWithin(path, resolve()) ? relative('', path) : path, hash('sha256', content)]] : [];
  });
}

/** Says which file a worker lacks or has with other contents. Folders do not count, since those of packages and programs vary. */
function describeDifference(expected: readonly FileHash[], own: readonly FileHash[]): string | undefined {
  const toKey = ([path, content]: FileHash): string => `${basename(path)} ${content}`;
  const keys = new Set(own.map(toKey));
  const [path] = expected.find((entry) => !keys.has(toKey(entry))) ?? [];
  return path && `its ${path} is another one, or is missing; give it the same, and start the worker again`;
}
