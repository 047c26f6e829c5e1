import type { Mutant } from './mutant.ts';

/** Bugs in hinted handoff. */
export const HINT_MUTANTS: readonly Mutant[] = [
  {
    name: 'hint-counted',
    file: 'src/store/node/replication/hinted-write.ts',
    find: 'return this.host.settings.countHints || this.operation.sloppy === true;',
    replace: 'return true;',
    breaks: 'a hint counts towards the quorum of every write',
  },
  {
    name: 'snapshot-without-hints',
    file: 'src/store/node/durability/durable-state.ts',
    find: '        this.hints,\n',
    replace: '        [],\n',
    breaks: 'a snapshot drops the hints of the log that it replaces',
  },
  {
    name: 'hint-over-when-sent',
    file: 'src/store/node/repair/hinted-handoff.ts',
    find: "effects.send(owner, { kind: 'store', request: undefined, records });",
    replace:
      "effects.send(owner, { kind: 'store', request: undefined, records });\n    for (const { key, version } of records) this.#log.append({ kind: 'hint-over', owner, key, version }, effects);",
    breaks: 'a node drops a hint as soon as it has sent it, without a confirmation',
  },
  {
    name: 'older-hint-wins',
    file: 'src/store/node/repair/hint-store.ts',
    find: 'if (previousHint !== undefined && compareVersion(previousHint.record.version, record.version) > 0) return;',
    replace: '',
    breaks: 'a hint that becomes durable late replaces a newer one',
  },
];
