import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { playSimulation } from '../../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../../src/runner/run/trace.ts';
import { formatLogLine } from '../../../../src/sim/trace/process-note.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { prepareTestcase } from '../../../runner/open/loader.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';

/** What the nodes of a protocol said in a run. */
export interface FilesRun {
  /** A line each: `10 n2 hello` */
  readonly said: readonly string[];
  readonly digest: string;
}

const SCENARIO = { title: 'Files', protocol: 'protocol.ts', cluster: { nodes: 1 }, end: 1000 };

/** Writes files into a folder of their own, where packages are found. @returns the folder */
export function writeFiles(t: ExecutionContext, files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder(t);
  symlinkSync(join(repositoryRoot, 'node_modules'), join(folder, 'node_modules'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Writes the files of a protocol, of which `protocol.ts` is the first, and runs it. */
export function runFiles(
  t: ExecutionContext,
  files: Readonly<Record<string, string>>,
  change: object = {},
  seed = 1,
): FilesRun {
  const folder = writeFiles(t, files);
  const text = JSON.stringify({ ...SCENARIO, ...change });
  const testcase = prepareTestcase({ file: join(folder, 'scenario.json'), text });
  const said: string[] = [];
  const recorder = createRecorder({
    onEvent: (event) => {
      if (event.kind === 'noted' && formatLogLine(event.note) !== undefined)
        said.push(`${event.tick} n${event.node} ${formatLogLine(event.note)}`);
    },
  });
  playSimulation(testcase.build(seed), recorder);
  return { said, digest: `${recorder.digest}` };
}
