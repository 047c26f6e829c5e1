/** Warns if the package in the working directory would be packed without a tracer. */
import { existsSync } from 'node:fs';

if (!['x86_64', 'aarch64'].some((processor) => existsSync(`dist/tracers/${processor}/pace`)))
  process.stderr.write(
    'warning: this package has no tracer, since building it takes Linux on x86-64 or arm64 and a C compiler (cc).\n' +
      'Real programs and `race` need it. On such a machine the package builds it at first use.\n',
  );
