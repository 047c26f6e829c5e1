/** What this process knows about the code that ran. Facts only accumulate, so they can be merged in any order, and twice. */

/** A line, or with a name the function that begins there. */
export interface CodeUnit {
  /** From the working directory, which is the same folder of the project on all machines of a queue. */
  readonly file: string;
  readonly line: number;
  readonly name?: string;
  /** The number of lines of a function. */
  readonly size?: number;
  hasRun: boolean;
}

export type GapReason = 'no-lines' | 'no-tools' | 'unreadable' | 'processor' | 'runtime' | 'node' | 'python';

/** A service has started, some of its code is measured, or one of its programs cannot be measured. */
export interface ServiceFact {
  readonly service: string;
  readonly kind: 'started' | 'measured' | GapReason;
  readonly program?: string;
}

export interface CodeFacts {
  readonly units: readonly CodeUnit[];
  readonly services: readonly ServiceFact[];
}

/** An environment variable, so that worker processes measure too. */
const VARIABLE = 'ORRERY_COVERAGE';

const units = new Map<string, CodeUnit>();
const services = new Map<string, ServiceFact>();
const readers = new Set<() => void>();
let hasNews = false;

export function measuresCoverage(): boolean {
  return process.env[VARIABLE] === 'on';
}

export function setMeasuresCoverage(isOn: boolean): void {
  if (isOn) process.env[VARIABLE] = 'on';
  else delete process.env[VARIABLE];
}

/** Returns the one object that stands for the unit in this process. */
export function recordUnit(unit: CodeUnit): CodeUnit {
  const key = `${unit.name === undefined ? 'line' : 'function'} ${unit.line} ${unit.file}`;
  const known = units.get(key) ?? unit;
  hasNews ||= !units.has(key) || (unit.hasRun && !known.hasRun);
  known.hasRun ||= unit.hasRun;
  units.set(key, known);
  return known;
}

export function recordService(fact: ServiceFact): void {
  const key = `${fact.service} ${fact.kind} ${fact.program}`;
  hasNews ||= !services.has(key);
  services.set(key, fact);
}

/** @param read records what a runtime has counted since the previous call */
export function addCodeReader(read: () => void): void {
  readers.add(read);
}

export function getCodeFacts(): CodeFacts {
  for (const read of readers) read();
  return { units: [...units.values()], services: [...services.values()] };
}

/** Returns all facts for the parent process, unless there is no new one since the previous call. */
export function takeCodeNews(): CodeFacts | undefined {
  const facts = getCodeFacts();
  if (!hasNews) return undefined;
  hasNews = false;
  return facts;
}

export function mergeCodeFacts(facts: CodeFacts | undefined): void {
  for (const unit of facts?.units ?? []) recordUnit(unit);
  for (const fact of facts?.services ?? []) recordService(fact);
}

/** For a process that only merges the facts of its workers, before it turns to another store. */
export function clearCodeFacts(): void {
  units.clear();
  services.clear();
}
