import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '../../../cli/application.ts';
import { tracer } from './record-program.ts';
import { traced } from './traced.ts';

const script = fileURLToPath(new URL('./run-server.js', import.meta.url));
/** 27 is EFBIG. */
const NO_FILES =
  'its tracer could not create files in memory (error 27): allow memfd_create for this user or container, and check ulimit -f and -n';

/** `ulimit` counts the size of files in blocks of 512 bytes, and memory in KiB. */
const FAILURES = [
  { lack: 'its clock', ulimit: '-f 1', inputBytes: 0, ended: NO_FILES },
  {
    lack: 'its input',
    ulimit: '-v 32768',
    inputBytes: 2 ** 25,
    ended: 'its tracer has ended',
  },
];

for (const { lack, ulimit, inputBytes, ended } of FAILURES)
  traced(`a program is not blamed when its tracer has no room for ${lack}`, 'sh -c true', (t) => {
    const limited = join(temporaryFolder(t), 'tracer');
    writeFileSync(limited, `#!/bin/sh\nulimit ${ulimit}\nexec '${tracer}' "$@"\n`, { mode: 0o755 });
    t.is(`${execFileSync(process.execPath, [script, limited, `${inputBytes}`])}`, ended);
  });
