import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The path of the tracer. `make` builds it beside this code, and the package contains it. */
const TRACER_PATH = fileURLToPath(new URL('./pace', import.meta.url));

/** @returns the path of the tracer; undefined if this machine cannot run it */
export function findTracer(): string | undefined {
  return process.platform === 'linux' && process.arch === 'x64' && existsSync(TRACER_PATH)
    ? TRACER_PATH
    : undefined;
}
