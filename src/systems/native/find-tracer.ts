import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** `make` builds the tracer next to the compiled code, and the npm package ships it there. */
const TRACER_PATH = fileURLToPath(new URL('./pace', import.meta.url));

/** Returns the path of the executable that runs programs in virtual time, if this machine can run it. */
export function findTracer(): string | undefined {
  return process.platform === 'linux' && process.arch === 'x64' && existsSync(TRACER_PATH)
    ? TRACER_PATH
    : undefined;
}
