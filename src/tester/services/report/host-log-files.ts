import type { HostLogs } from '../../../runner/external-system.ts';
import type { RunFolder } from '../../../runner/open/run-folder.ts';
import { nameServiceHosts } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { DiskObserver } from '../../../sim/trace/disk-event.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { LineBuffer } from '../../../sim/trace/line-buffer.ts';
import type { SocketObserver } from '../../../sim/trace/socket-event.ts';
import { formatHostLogLine, type LogLine, listDroppedLines, toLogLines } from '../explain/host-log.ts';

/** Writes a log file for each host of services into the folder of a run, such as `db1.log`. */
export class HostLogFiles implements HostLogs {
  /** Hears what power failures drop. Undefined if the scenario has none. */
  readonly observer: SocketObserver | undefined;
  readonly #files: readonly LineBuffer[];

  constructor(folder: Pick<RunFolder, 'open'>, { hosts, acts, roundLimits }: Scenario) {
    this.#files = nameServiceHosts(hosts).map((name) => new LineBuffer(folder.open(`${name}.log`)));
    const disks: DiskObserver = {
      followsChanges: false,
      record: (event) => this.#write(listDroppedLines(event)),
    };
    const mayLosePower =
      roundLimits?.scripts !== undefined ||
      acts.some(({ kind }) => kind === 'crash' || kind === 'crash-at' || kind === 'aim');
    this.observer = mayLosePower ? { record: () => {}, findsOrigins: false, disks } : undefined;
  }

  add(event: RareEvent): void {
    this.#write(toLogLines(event, this.#files.length));
  }

  flush(): void {
    for (const file of this.#files) file.flush();
  }

  #write(lines: readonly LogLine[]): void {
    for (const line of lines) this.#files[line.host - 1]?.add(formatHostLogLine(line));
  }
}
