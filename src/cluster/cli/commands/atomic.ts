/** Declares the commands for transactions and locks. They are implemented in `cluster/cli/client`. */
import { parseDuration } from '../../../base/os/parse-number.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import {
  defineCommand,
  formatExamples,
  listArgument,
  textFlag,
  textFlagWithDefault,
} from '../../../cli/flags.ts';
import { LIMITS } from '../../server/limits.ts';
import { declareNodeAddressFlags } from './client.ts';

const HOUR_MS = 3_600_000;

export const txnCommand = defineCommand({
  command: 'txn [json]',
  describe: 'check, read and write several keys atomically',
  builder: (parser) =>
    declareNodeAddressFlags(parser)
      .positional('json', { type: 'string', describe: 'transaction; by default from standard input' })
      .epilogue(
        formatExamples(
          [`txn '{"read":["a","b"]}'`, 'read two keys'],
          [`txn '{"delete":["a"],"put":[{"key":"b","value":1}]}'`, 'delete one key and write another'],
        ),
      ),
  run: async ({ json, ...flags }) => {
    const { createClient } = await import('../client/request.ts');
    const { sendTransaction } = await import('../client/transaction.ts');
    return sendTransaction(createClient(flags), json);
  },
});

export const lockCommand = defineCommand({
  command: 'lock <name> [args..]',
  describe: 'run a command while holding a lock; stop it if the lock is lost',
  builder: (parser) =>
    declareNodeAddressFlags(parser)
      .positional('name', { type: 'string', demandOption: true, describe: 'name of the lock' })
      .positional('args', listArgument('command, after --; it gets ORRERY_LOCK_TOKEN'))
      .option('ttl', textFlagWithDefault('time after which the lock of a dead holder expires', '10s'))
      .option('wait', textFlag('time to wait for the lock, such as 30s, or 0', 'without limit'))
      .option('holder', textFlag('name that others see', 'host and process ID'))
      .option('value', textFlag('value that others see, as JSON or plain text'))
      .epilogue(
        formatExamples(['lock nightly --wait 0 -- ./job.sh', 'run the job unless it is running elsewhere']),
      ),
  run: async ({ name, args = [], ttl, wait, holder, value, ...flags }) => {
    const [program, ...programArgs] = args;
    if (program === undefined) throw badUsage('missing argument: a command after --');
    const waitMs = wait === undefined ? undefined : wait === '0' ? 0 : parseDuration(wait, '--wait');
    const options = { ttlMs: parseDuration(ttl, '--ttl'), waitMs, holder };
    if (options.ttlMs < LIMITS.minLeaseMs || options.ttlMs > LIMITS.leaseMs)
      throw badUsage(`--ttl is '${ttl}'; allowed: ${LIMITS.minLeaseMs}ms to ${LIMITS.leaseMs / HOUR_MS}h`);
    const { checkFlagLength, createClient, parseValueArgument } = await import('../client/request.ts');
    const { runUnderLock } = await import('../client/run-under-lock.ts');
    const lock = { name, value: value === undefined ? null : parseValueArgument(value), ...options };
    checkFlagLength('--holder', holder);
    checkFlagLength('--value', JSON.stringify(lock.value), LIMITS.lockValueBytes);
    return runUnderLock(createClient(flags), lock, program, programArgs);
  },
});

export const locksCommand = defineCommand({
  command: 'locks',
  describe: 'list the locks that are held',
  builder: (parser) =>
    declareNodeAddressFlags(parser).option('json', { type: 'boolean', describe: 'print the locks as JSON' }),
  run: async ({ json = false, ...flags }) => {
    const { createClient } = await import('../client/request.ts');
    const { listLocks } = await import('../client/transaction.ts');
    return listLocks(createClient(flags), { json });
  },
});
