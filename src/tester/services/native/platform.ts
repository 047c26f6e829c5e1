/** The machines on which the tracer runs. */
import { machine } from 'node:os';

/** As `uname -m` prints them. Each has a folder in `tracer/`. */
const PROCESSORS = ['x86_64', 'aarch64'];

/** Returns why this machine cannot have a tracer, and what to do. The text continues "the tracer, which". */
export function describeUnsupportedPlatform(): string | undefined {
  const { platform } = process;
  if (platform === 'linux' && PROCESSORS.includes(machine())) return undefined;
  const problem = `runs only on Linux on x86-64 or arm64, and this is ${platform} on ${machine()}`;
  if (platform === 'linux') return `${problem}; use a machine or CI runner with one of those processors`;
  // The user's own ID makes the reports theirs. Docker on Windows needs none.
  const user = platform === 'win32' ? '' : ' --user "$(id -u)"';
  return [
    `${problem}. Build the image once in Orrery's checkout, and then run Orrery in it from your project:`,
    '  docker build -f docker/Dockerfile --target race -t orrery-race .',
    `  docker run --rm --security-opt seccomp=unconfined${user} -v "\${PWD}:/project" orrery-race COMMAND`,
  ].join('\n');
}
