import { rmSync } from 'node:fs';
import { writeFile } from '../../base/os/make-folder.ts';
import { unlessSystemError } from '../../base/os/system-error.ts';
import { type CodeCoverage, createCodeCoverage, formatLcov } from '../report/code-coverage.ts';
import { getCodeFacts, measuresCoverage } from '../search/pool/code-facts.ts';
import { OUT_ADVICE } from './result-files.ts';

/** Returns what the workers have reported so far, and writes it for lcov. The file of an earlier search does not stay. */
export function saveCoverage(lcovFile: string): CodeCoverage | undefined {
  const facts = measuresCoverage() ? getCodeFacts() : undefined;
  if (facts?.units.length) writeFile(lcovFile, formatLcov(facts), OUT_ADVICE);
  else unlessSystemError(() => rmSync(lcovFile));
  return facts && createCodeCoverage(facts);
}
