import { chmodSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../../base/os/make-folder.ts';
import { explainFailedWrite } from '../../../base/os/system-error.ts';
import { badInput, badUsage } from '../../../base/os/user-error.ts';
import type { Stop } from '../../../runner/explain/steps/line.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { parseEntries } from '../kernel/disk/disk-log.ts';
import type { CoreFile } from '../kernel/program.ts';
import { visitStop } from './stopped-run.ts';

export interface SavedHost {
  readonly tick: number;
  readonly isAtCall: boolean;
  readonly isRunning: boolean;
  /** The folders with the files as the program sees them, and as a power failure leaves them. */
  readonly files: string;
  readonly durable: string;
  readonly cores: readonly CoreFile[];
}

const ADVICE = 'choose another folder with --save DIR';

/** Writes the files and cores of a host into a new or empty folder, which only its owner can enter, and Git ignores. */
export function saveHost(scenario: Scenario, stop: Stop, folder: string): SavedHost {
  const write = <Result>(work: () => Result): Result => explainFailedWrite(folder, ADVICE, work);
  write(() => makeFolder(folder));
  if (write(() => readdirSync(folder)).length > 0) throw badInput(`${folder}: is not empty; ${ADVICE}`);
  write(() => chmodSync(folder, 0o700));
  const [files, durable] = [join(folder, 'files'), join(folder, 'after-power-failure')];
  let saved: SavedHost = { tick: 0, isAtCall: false, isRunning: false, files, durable, cores: [] };
  let wasDown = false;
  visitStop(scenario, stop, {
    atStop: ({ inspector, isRunning, isAtCall, hasPower }) => {
      if (inspector === undefined)
        throw badUsage('no service has started on that host by then; choose a later time, or another --node');
      for (const path of [files, durable]) write(() => mkdirSync(path, 0o700));
      write(() => writeFileSync(join(folder, '.gitignore'), '*\n'));
      wasDown = !hasPower;
      if (hasPower) write(() => inspector.saveFiles(files));
      saved = {
        ...saved,
        isAtCall,
        isRunning,
        cores: (isRunning && write(() => inspector.saveCores?.(folder))) || [],
      };
    },
    afterTick: ({ world, host }) => {
      world.crash(host, 'lost');
      const entries = parseEntries(host.disk.recover());
      for (const path of wasDown ? [files, durable] : [durable])
        write(() => host.node?.inspector?.saveFiles(path, entries));
      saved = { ...saved, tick: world.now - 1 };
    },
  });
  return saved;
}
