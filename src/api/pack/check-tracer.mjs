/** Warns if the package in the working directory would be packed without the tracer. */
import { existsSync } from 'node:fs';

if (!existsSync('dist/pace'))
  process.stderr.write(
    'warning: this package has no tracer, since building it takes Linux on x86-64 and a C compiler (cc).\n' +
      'Real programs and `race` need it. On such a machine the package builds it at first use.\n',
  );
