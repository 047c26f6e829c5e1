/** The syncs of real storage engines, and which of them each engine needs under Orrery's model of a disk. */

export type EngineName = 'journal' | 'wal' | 'lmdb' | 'lmdbmap' | 'redis';

/** All syncs that an engine makes at one place in its code. drop-syncs.c says how they are recognized. */
export interface SyncClass {
  readonly name: `${EngineName}-${number}`;
  /** What the sync makes durable. */
  readonly subject: string;
  /** The file or folder at the time of the sync, relative to the service's folder. `*` stands for a number. */
  readonly file: string;
  /** The default is `fsync` or `fdatasync`. */
  readonly call?: 'msync' | 'O_DSYNC';
  /** This is given only if the file and the callers are not enough to tell two classes apart. */
  readonly part?: 'header' | 'body';
  /** Exported functions that follow each other on the stack, the innermost first. */
  readonly callers?: string;
}

export interface NeededSync extends SyncClass {
  /** `grade` passes without this sync, which is wrong. The explicit faults show that the sync is needed. */
  readonly knownMiss?: {
    readonly reason: string;
    readonly faults: readonly object[];
    /** The faults stop at this time. */
    readonly healAt: number;
    readonly flags?: string;
  };
}

export interface UnneededSync extends SyncClass {
  readonly reason: string;
}

const COMMIT = 'sqlite3PagerCommitPhaseOne';
const ROLLBACK = 'sqlite3PagerSharedLock';
const WAL_APPEND = 'sqlite3WalFrames';
const CHECKPOINT = 'sqlite3WalCheckpoint';

const AOF_FOLDER = 'appendonlydir';
const AOF = `${AOF_FOLDER}/appendonly.aof.*.incr.aof`;
/** Redis renames these two files after their sync, to `appendonly.aof.manifest` and `appendonly.aof.*.base.rdb`. */
const NEW_MANIFEST = `${AOF_FOLDER}/temp-appendonly.aof.manifest`;
const NEW_BASE = 'temp-rewriteaof-*.aof';
const FIRST_START = 'writeAofManifestFile aofOpenIfNeededOnServerStart';
const REWRITE_BEGINS = 'writeAofManifestFile openNewIncrAofForAppend';
const REWRITE_ENDS = 'writeAofManifestFile backgroundRewriteDoneHandler';
const CLEANUP = 'writeAofManifestFile aofDelHistoryFiles backgroundRewriteDoneHandler';

export const NEEDED_SYNCS: readonly NeededSync[] = [
  {
    name: 'journal-3',
    subject: "the journal's header",
    file: 'kv.db-journal',
    part: 'header',
    callers: COMMIT,
  },
  { name: 'journal-4', subject: 'the database at a commit', file: 'kv.db', callers: COMMIT },
  { name: 'journal-5', subject: "the journal's unlink", file: '.', callers: 'sqlite3PagerCommitPhaseTwo' },
  { name: 'journal-7', subject: 'the database after a rollback', file: 'kv.db', callers: ROLLBACK },

  { name: 'wal-4', subject: 'the database at the first start', file: 'kv.db', callers: COMMIT },
  { name: 'wal-5', subject: "the log's header", file: 'kv.db-wal', part: 'header', callers: WAL_APPEND },
  { name: 'wal-7', subject: 'the log at a commit', file: 'kv.db-wal', part: 'body', callers: WAL_APPEND },
  { name: 'wal-9', subject: 'the database at a checkpoint', file: 'kv.db', callers: CHECKPOINT },

  { name: 'lmdb-1', subject: 'the meta page', file: 'data.mdb', call: 'O_DSYNC' },
  { name: 'lmdb-2', subject: 'the data pages', file: 'data.mdb' },

  { name: 'lmdbmap-1', subject: 'the data pages', file: 'data.mdb', call: 'msync', part: 'body' },
  { name: 'lmdbmap-2', subject: 'the meta page', file: 'data.mdb', call: 'msync', part: 'header' },

  { name: 'redis-2', subject: 'the first manifest', file: NEW_MANIFEST, callers: FIRST_START },
  { name: 'redis-3', subject: "the first manifest's rename", file: AOF_FOLDER, callers: FIRST_START },
  { name: 'redis-4', subject: 'the log', file: AOF, callers: 'flushAppendOnlyFile' },
  { name: 'redis-5', subject: 'the manifest before a rewrite', file: NEW_MANIFEST, callers: REWRITE_BEGINS },
  {
    name: 'redis-6',
    subject: "the manifest's rename before a rewrite",
    file: AOF_FOLDER,
    callers: REWRITE_BEGINS,
    knownMiss: {
      reason: 'it takes a slow rewrite, and computing takes no simulated time',
      faults: [{ at: 100, crash: 'all', point: `sync ${NEW_BASE}`, unsynced: 'lost' }],
      healAt: 6000,
      flags: '--rdb-key-save-delay 5000',
    },
  },
  {
    name: 'redis-7',
    subject: 'the rewritten base',
    file: NEW_BASE,
    callers: 'rewriteAppendOnlyFileBackground',
  },
  { name: 'redis-9', subject: 'the manifest after a rewrite', file: NEW_MANIFEST, callers: REWRITE_ENDS },
  { name: 'redis-11', subject: 'the manifest after a cleanup', file: NEW_MANIFEST, callers: CLEANUP },
  {
    name: 'redis-13',
    subject: 'the manifest after a cleanup at a start',
    file: NEW_MANIFEST,
    callers: 'writeAofManifestFile aofDelHistoryFiles main',
  },
];

const CHECKSUMS = 'checksums cover the records';
const NEW_FILE = 'the sync of a new file also saves its name';
const SYNCED = 'it is already synced';
const SETUP = 'the database has no data yet';
const IN_ORDER = 'metadata survives in order';

/** Other file systems may need these. */
export const UNNEEDED_SYNCS: readonly UnneededSync[] = [
  {
    name: 'journal-1',
    subject: "the journal's records",
    file: 'kv.db-journal',
    part: 'body',
    callers: COMMIT,
    reason: CHECKSUMS,
  },
  { name: 'journal-2', subject: "the journal's name", file: '.', callers: COMMIT, reason: NEW_FILE },
  { name: 'journal-6', subject: 'a hot journal', file: 'kv.db-journal', callers: ROLLBACK, reason: SYNCED },

  {
    name: 'wal-1',
    subject: 'the journal of the first start',
    file: 'kv.db-journal',
    callers: COMMIT,
    reason: SETUP,
  },
  { name: 'wal-6', subject: 'the name of a journal or log', file: '.', reason: NEW_FILE },
  {
    name: 'wal-8',
    subject: 'the log before a checkpoint',
    file: 'kv.db-wal',
    callers: CHECKPOINT,
    reason: SYNCED,
  },

  {
    name: 'redis-1',
    subject: 'the first base',
    file: NEW_BASE,
    callers: 'aofOpenIfNeededOnServerStart',
    reason: 'it has no keys',
  },
  {
    name: 'redis-8',
    subject: 'the old log at its close',
    file: AOF,
    callers: 'bioProcessBackgroundJobs',
    reason: SYNCED,
  },
  {
    name: 'redis-10',
    subject: "the manifest's rename after a rewrite",
    file: AOF_FOLDER,
    callers: REWRITE_ENDS,
    reason: IN_ORDER,
  },
  {
    name: 'redis-12',
    subject: "the manifest's rename after a cleanup",
    file: AOF_FOLDER,
    callers: 'aofDelHistoryFiles',
    reason: IN_ORDER,
  },
];
