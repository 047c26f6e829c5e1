import { createRequire } from 'node:module';
import { join } from 'node:path';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import type * as Codecs from './entry.ts';

let codecs: typeof Codecs | undefined;

export function loadCodecs(): typeof Codecs {
  codecs ??= createRequire(import.meta.url)(join(INSTALL_ROOT, 'dist/codecs.cjs')) as typeof Codecs;
  return codecs;
}
