/** Responds to the events of `native/tracer/coverage.c` for one boot of a service, and for the forks of its snapshots. */
import { realpathSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { attempt } from '../../../../base/lib/attempt.ts';
import { memoize } from '../../../../base/lib/memoize.ts';
import { measuresCoverage, recordService, recordUnit } from '../../../../runner/search/pool/code-facts.ts';
import { type Project, toMountedPath } from '../project.ts';
import type { TracerReply } from '../tracer-reply.ts';
import { type CodeFile, openCodeFile } from './code-file.ts';
import { readOwnSource, toRealPath } from './own-sources.ts';
import { type Mapping, readMappings } from './process-maps.ts';
import { readPythonFunctions } from './python.ts';
import { listUnloadedFunctions } from './python-source.ts';

type MappedCode = CodeFile & Pick<Mapping, 'base'>;

export function startCoverage(
  service: string | undefined,
  project: Project,
  hostFolder: string,
): TracedCoverage | undefined {
  if (service === undefined || !measuresCoverage()) return undefined;
  const isSupported = process.arch === 'x64';
  recordService({ service, kind: isSupported ? 'started' : 'processor' });
  return isSupported ? new TracedCoverage(service, project, hostFolder) : undefined;
}

export class TracedCoverage {
  readonly #service: string;
  readonly #project: Project;
  readonly #hostFolder: string;
  /** By the id of the mapping. */
  readonly #mapped = new Map<string, MappedCode>();
  readonly #readSource = memoize((path: string) => readOwnSource(this.#project, path));
  readonly #getSource = memoize((path: string) => {
    const folder = toMountedPath(this.#project.root, this.#project.workingFolder);
    return this.#readSource(toRealPath(this.#project, resolve(folder, path)));
  });

  constructor(service: string, project: Project, hostFolder: string) {
    this.#service = service;
    this.#project = project;
    this.#hostFolder = hostFolder;
  }

  /** Whether the memory of the processes must be read before they end. */
  get hasInterpreter(): boolean {
    return [...this.#mapped.values()].some(({ python }) => python !== undefined);
  }

  /** Returns the patches for the code of the thread's process. A failure to measure never fails the run. */
  respond({ detail: tid, output }: TracerReply): readonly Buffer[] {
    const [event, address] = output.toString().split(' ');
    try {
      if (event === 'mapped') return this.#plant(tid, Number(address));
      if (event === 'reached') return this.#recordHit(tid, Number(address));
      if (event === 'ending') this.#readInterpreter(tid);
      else if (this.#mapped.size > 0)
        return this.#listCode(readMappings(tid)).map(({ breakpoints, base }) =>
          breakpoints.removeReached(base),
        );
    } catch {
      recordService({ service: this.#service, kind: 'unreadable' });
    }
    return [];
  }

  #listCode(mappings: readonly Mapping[]): readonly MappedCode[] {
    return [...new Set(mappings.flatMap(({ id }) => this.#mapped.get(id) ?? []))];
  }

  #plant(tid: number, libraryAddress: number): readonly Buffer[] {
    const service = this.#service;
    return readMappings(tid).flatMap(({ start, rights, base, id, path }) => {
      if (rights !== 'r-xp' || (libraryAddress !== 0 && start !== libraryAddress)) return [];
      const file = openCodeFile(path, this.#project, realpathSync.native(this.#hostFolder));
      if (typeof file === 'string') recordService({ service, kind: file, program: basename(path) });
      // The file may have the inode of a deleted one.
      this.#mapped.delete(id);
      if (typeof file !== 'object') return [];
      if (file.python === undefined) recordService({ service, kind: 'measured' });
      this.#mapped.set(id, { ...file, base });
      return file.breakpoints.plant(base);
    });
  }

  #recordHit(tid: number, address: number): readonly Buffer[] {
    const isHit = ({ breakpoints, base }: MappedCode): boolean => breakpoints.has(address - base);
    const candidates = [...this.#mapped.values()].filter(isHit);
    // The programs of different processes may lie at the same address.
    const code = candidates.length > 1 ? this.#listCode(readMappings(tid)).find(isHit) : candidates[0];
    if (code?.python) this.#readInterpreter(tid);
    return code ? [code.breakpoints.recordHit(code.base, address - code.base)] : [];
  }

  /** A process that is already dying cannot be read, but it was read before it got its signal. */
  #readInterpreter(tid: number): void {
    const mappings = (this.hasInterpreter && attempt(() => readMappings(tid))) || [];
    for (const { python, base } of this.#listCode(mappings)) {
      if (python === undefined) continue;
      const interpreter = { tid, mappings, layout: python.layout, codeType: base + python.codeType };
      const units = attempt(() => readPythonFunctions(interpreter, this.#getSource));
      const unloaded = listUnloadedFunctions(new Set(units?.map(({ file }) => file)), this.#readSource);
      for (const unit of [...(units ?? []), ...unloaded]) recordUnit(unit);
      if (units?.length !== 0)
        recordService({ service: this.#service, kind: units ? 'measured' : 'unreadable' });
    }
  }
}
