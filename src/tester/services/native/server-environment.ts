import { createEnvironment } from '../../../systems/process/environment.ts';
import { HOME } from './host-folder.ts';

/**
 * Hides the CPU features RDTSC (bit 4) and RDRAND (bit 62) from OpenSSL. It would mix both into its random
 * numbers, and the tracer cannot intercept them on every machine. Source: OPENSSL_ia32cap(3).
 */
const OPENSSL_ia32cap = '~0x4000000000000010';

/** The file to which programs write their assertions. Must match `tracer/fs/writes.c`. */
const ANTITHESIS_SDK_LOCAL_OUTPUT = '/run/assertions.jsonl';

/** Like `createEnvironment`, with the host's own PATH and HOME, and deterministic OpenSSL. */
export function serverEnvironment(
  seed: number,
  overrides: Readonly<Record<string, string>>,
  PATH: string,
): Readonly<Record<string, string>> {
  return createEnvironment(seed, {
    PATH,
    HOME,
    OPENSSL_ia32cap,
    ANTITHESIS_SDK_LOCAL_OUTPUT,
    // `npm start` would look for a newer npm, and the run would warn of a name that no service has.
    npm_config_update_notifier: 'false',
    ...overrides,
  });
}
