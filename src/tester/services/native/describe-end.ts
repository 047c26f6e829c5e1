import { constants } from 'node:os';
import { formatSignal, nameSignal } from '../../../systems/process/signal-names.ts';
import type { ProgramPlan } from './program-plan.ts';
import type { TracerReply } from './tracer-reply.ts';

const MIB = 1024 * 1024;
const { ENOENT, EACCES } = constants.errno;

/**
 * Turns the tracer's final reply into a message about how the program ended, such as `exit status 1`.
 * Depending on the kind, `detail` is an exit status, a signal, the exceeded limit or an errno.
 */
export function describeEnd(reply: TracerReply, { command, limits }: ProgramPlan): string {
  const { kind, detail } = reply;
  switch (kind) {
    case 'exit':
      return `exit status ${detail}`;
    case 'signal':
      return formatSignal(detail);
    case 'memory-limit':
      return `more than ${Math.round(limits.memoryBytes / MIB)} MiB of memory`;
    case 'output-limit':
      return `more than ${Math.round(limits.outputBytes / MIB)} MiB of output`;
    case 'time-limit':
      return `it went on for ${limits.stepMs / 1000} seconds without waiting for input`;
    case 'socket-limit':
      return `more than ${detail} sockets`;
    case 'thread-limit':
      return `more than ${detail} threads`;
    case 'timer-limit':
      return `more than ${detail} timers`;
    case 'network-failed':
      return `its tracer could not set up Unix sockets (error ${detail}): allow them for this user or container, and check ulimit -n`;
    case 'ptrace-failed':
      return `it could not be traced (error ${detail}): allow ptrace for this user or container`;
    case 'memory-file-failed':
      return `its tracer could not create files in memory (error ${detail}): allow memfd_create for this user or container, and check ulimit -f and -n`;
    case 'open-failed':
      return `the file of its standard error cannot be opened (error ${detail})`;
    case 'copy-failed':
      return `a file that it changes could not be copied (error ${detail}): check that it is readable, and that TMPDIR has room`;
    case 'start-failed':
      if (detail === ENOENT)
        return `there is no program ${command}: give its path, or a name that PATH leads to; if it is a script, check the interpreter in its first line, and that its lines do not end in CRLF`;
      if (detail === EACCES) return `${command} is no executable file: try chmod +x ${command}`;
      return `${command} does not start (error ${detail})`;
    case 'tracer-crashed':
      return describeCrash(reply);
    // `tracer-failed`: the tracer was killed, or one of its own system calls failed.
    default:
      return 'its tracer has ended';
  }
}

/** Formats the reply `tracer-crashed` of `tracer/crash.c`. */
export function describeCrash({ detail, output }: TracerReply): string {
  return `its tracer crashed with ${nameSignal(detail) ?? detail} (${output}); this is a bug in Orrery, so keep the scenario and the seed`;
}
