/** Keeps a flag that names an output from destroying an input, as `--junit *.yaml` would destroy the first scenario. */

import { statSync } from 'node:fs';
import { attempt } from '../lib/attempt.ts';
import { readStart } from './read-in-chunks.ts';
import { explainFailedWrite } from './system-error.ts';
import { badInput } from './user-error.ts';

/** How each kind of output begins. */
const SIGNATURES = {
  'JUnit report': /^<\?xml [^>]*>\s*<testsuites\b/,
  'SARIF report': /^\{\s*"\$schema": "[^"]*\/sarif-/,
  'result for Gradescope': /^\{\s*"(score|output|tests)"/,
  'report of Orrery':
    /^<!doctype html>\n<html lang="en">\n<head>\n.*\n<meta http-equiv="Content-Security-Policy" /,
} as const;
const HEAD_BYTES = 256;

/** Throws a `UserError` if `path` is a file with other contents than an earlier output of this kind. */
export function checkOutputFile(path: string | undefined, kind: keyof typeof SIGNATURES, flag: string): void {
  // /dev/stdout may lead to a log file, and the write reports any other trouble.
  if (path === undefined || path.startsWith('/dev/') || !attempt(() => statSync(path).isFile())) return;
  const advice = `give ${flag} another path`;
  const head = explainFailedWrite(path, advice, () => readStart(path, HEAD_BYTES).toString('latin1'));
  if (head !== '' && !SIGNATURES[kind].test(head))
    throw badInput(`${path}: ${flag} would overwrite this file, which is no ${kind}; ${advice}`);
}
