import { version } from '../../base/os/home.ts';
import type { FileExtension } from '../../sim/scenario/extension.ts';
import { parseScenario } from './parse/scenario-file.ts';
import { isScenarioFile } from './parse/testcase.ts';

const warnedFiles = new Set<string>();

/** Warns once for each scenario that an earlier release has saved. Before 0.8.0, a finding had no `savedBy`. */
export function warnOfEarlierRelease(file: string, text: string, extension: FileExtension): void {
  // Most files have neither field, and need not be parsed again.
  if (warnedFiles.has(file) || !isScenarioFile(file) || !/savedBy|finding/.test(text)) return;
  const { savedBy, finding } = parseScenario(text, file, extension);
  const isEarlier = savedBy
    ? savedBy.localeCompare(version, 'en', { numeric: true }) < 0
    : finding !== undefined;
  if (!isEarlier) return;
  warnedFiles.add(file);
  process.stderr.write(
    `warning: an earlier release saved ${file}; it runs with today's defaults, so it may pass although its bug remains\n`,
  );
}
