import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import type { PageParts } from '../html/document.ts';

/** Returns what every HTML report needs: its inline script, and a hash for its Content Security Policy. */
export function pageParts(): PageParts {
  return {
    script: readFileSync(join(INSTALL_ROOT, 'dist', 'report.js'), 'utf8').trimEnd(),
    hashOf: (text) => createHash('sha256').update(text, 'utf8').digest('base64'),
  };
}
