/** Asks V8 which functions of simulated Node services have run. They run in this process, so a kill loses nothing. */
import type { Profiler, Session } from 'node:inspector';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { attempt } from '../../../base/lib/attempt.ts';
import { lowerBound } from '../../../base/lib/lower-bound.ts';
import { memoize } from '../../../base/lib/memoize.ts';
import {
  addCodeReader,
  measuresCoverage,
  recordService,
  recordUnit,
} from '../../../runner/search/pool/code-facts.ts';
import { readOwnSource } from '../native/code-coverage/own-sources.ts';
import { findProject } from '../native/project.ts';
import type { BundledService } from '../node/load/bundle.ts';
import { wrapBundle } from '../node/load/compile.ts';
import { SourceLocator } from '../node/load/source-locator.ts';
import { BUNDLE_SUFFIX } from '../node/process/stack.ts';

interface MeasuredBundle {
  readonly bundle: BundledService;
  readonly services: Set<string>;
  /** Returns whether the function is the project's. */
  readonly record: (covered: Profiler.FunctionCoverage) => boolean;
}

/** By the name of the script. */
const bundles = new Map<string, MeasuredBundle>();
let session: Session | undefined;

/** Call this before a process of the service starts. */
export function measureBundle(service: string, key: string, bundle: BundledService): void {
  if (!measuresCoverage()) return;
  const measured = attempt(() => {
    session ??= startSession();
    const known = bundles.get(`${key}${BUNDLE_SUFFIX}`);
    if (known?.bundle.script === bundle.script) return known;
    // The scenarios of a sweep may have different files of one name.
    if (known !== undefined) readCounts();
    return { bundle, services: new Set<string>(), record: createRecorder(key, bundle) };
  });
  recordService({ service, kind: measured ? 'started' : 'unreadable' });
  if (measured === undefined) return;
  measured.services.add(service);
  bundles.set(`${key}${BUNDLE_SUFFIX}`, measured);
}

function startSession(): Session {
  // Node can be built without this module.
  const inspector = createRequire(process.execPath)('node:inspector') as typeof import('node:inspector');
  const started = new inspector.Session();
  started.connect();
  started.post('Profiler.enable');
  startCounting(started);
  addCodeReader(readCounts);
  return started;
}

/** Without counts and blocks, V8 still optimizes the code. */
function startCounting(counter: Session): void {
  counter.post('Profiler.startPreciseCoverage', { callCount: false, detailed: false });
}

/** Another session of the profiler discards V8's counts, and ends the counting for all sessions. */
export function preserveCoverage<Result>(profile: () => Result): Result {
  readCounts();
  try {
    return profile();
  } finally {
    if (session) startCounting(session);
  }
}

/** V8 responds at once, with the functions that have newly run and those directly inside them. */
function readCounts(): void {
  session?.post('Profiler.takePreciseCoverage', (error, coverage) => {
    for (const { url, functions } of error ? [] : coverage.result) {
      const measured = bundles.get(url);
      if (measured === undefined || functions.filter(measured.record).length === 0) continue;
      for (const service of measured.services) recordService({ service, kind: 'measured' });
    }
  });
}

function createRecorder(key: string, bundle: BundledService): MeasuredBundle['record'] {
  const project = findProject(bundle.projectRoot ?? '', []);
  const getSource = memoize((path: string) =>
    readOwnSource({ ...project, workingFolder: dirname(bundle.entryPath ?? '') }, path),
  );
  const locator = new SourceLocator(new Map([[key, bundle]]));
  const script = wrapBundle(bundle.script);
  const lineEnds = [...script.matchAll(/\n/g)].map(({ index }) => index);
  // The first line of the wrapper has the number 0.
  const findLine = (offset: number): number => lowerBound(lineEnds, offset);
  return ({ functionName: name, ranges: [range] }) => {
    // Callbacks have no name, and the bundler names the function around a module after its path.
    if (range === undefined || !/^[\p{L}\w$#. ]+$/u.test(name) || /\.[cm]?[jt]sx?$/.test(name)) return false;
    const line = findLine(range.startOffset);
    const position = locator.findSource(key, line, range.startOffset - (lineEnds[line - 1] ?? 0));
    const source = position && getSource(position.path);
    if (!position || !source) return false;
    const size = findLine(range.endOffset) - line + 1;
    recordUnit({ file: source.file, line: position.line, name, size, hasRun: range.count > 0 });
    return true;
  };
}
