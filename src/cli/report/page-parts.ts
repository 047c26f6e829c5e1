import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PageParts } from '../../report/html/document.ts';
import { homeFolder } from '../home.ts';

/**
 * Returns what every generated HTML report needs: its inline script, and a hash function for its Content
 * Security Policy.
 */
export function pageParts(): PageParts {
  return {
    script: readFileSync(join(homeFolder(), 'dist', 'report.js'), 'utf8').trimEnd(),
    hashOf: (text) => createHash('sha256').update(text, 'utf8').digest('base64'),
  };
}
