import { createRequire } from 'node:module';
import { join } from 'node:path';
import { INSTALL_ROOT } from '../../../../base/os/home.ts';
import type { CODECS } from './entry.ts';

let codecs: typeof CODECS | undefined;

export function loadCodecs(): typeof CODECS {
  codecs ??= createRequire(import.meta.url)(join(INSTALL_ROOT, 'dist/codecs.cjs')).CODECS as typeof CODECS;
  return codecs;
}
