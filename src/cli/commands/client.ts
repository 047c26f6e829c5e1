/** Declares the commands that send requests to a running cluster. They are implemented in `cli/client`. */
import type { Argv } from 'yargs';
import { readEnvironmentVariable } from '../environment.ts';
import type { GlobalFlags } from './flags.ts';
import { defineCommand, textFlag } from './flags.ts';

/** Default addresses of the first three nodes of a local cluster. Only one of them has to be reachable. */
const LOCAL_NODES = '127.0.0.1:5001,127.0.0.1:5002,127.0.0.1:5003';

/** Declares `--at`, `--token` and `--tls-ca`. `describe` is the help text of `--at`. */
export const declareCluster = (parser: Argv<GlobalFlags>, defaultAddress: string, describe: string) =>
  parser
    .option('at', {
      type: 'string',
      requiresArg: true,
      default: readEnvironmentVariable('ORRERY_AT') ?? defaultAddress,
      describe: `${describe}; or ORRERY_AT`,
    })
    .option('token', textFlag('token of the cluster; or ORRERY_TOKEN'))
    .option('tls-ca', textFlag('PEM file with the CA of an encrypted cluster; or ORRERY_TLS_CA'));

/** Declares the connection flags, defaulting to the nodes of a local cluster. */
export const declareAddress = (parser: Argv<GlobalFlags>) =>
  declareCluster(parser, LOCAL_NODES, 'node addresses, host:port, separated by commas');

const declareJsonOutput = (parser: Argv<GlobalFlags>) =>
  declareAddress(parser).option('json', { type: 'boolean', describe: 'print the response as JSON' });

const declareKey = (parser: Argv<GlobalFlags>) =>
  declareAddress(parser)
    .positional('key', { type: 'string', demandOption: true, describe: 'name of the key' })
    .option('level', {
      choices: ['one', 'quorum', 'linearizable', 'cas'] as const,
      requiresArg: true,
      defaultDescription: 'quorum',
      describe: 'consistency level',
    });

const declareValue = (parser: Argv<GlobalFlags>) =>
  declareKey(parser).positional('value', {
    type: 'string',
    demandOption: true,
    describe: 'value, as JSON or plain text',
  });

export const getCommand = defineCommand({
  command: 'get <key>',
  describe: 'read a key of a running cluster',
  builder: declareKey,
  run: async ({ key, level, ...flags }) => {
    const { sendAndPrint, createClient } = await import('../client/request.ts');
    return sendAndPrint(() => createClient(flags).get(key, { level }));
  },
});

export const putCommand = defineCommand({
  command: 'put <key> <value>',
  describe: 'write a key of a running cluster',
  builder: declareValue,
  run: async ({ key, value, level, ...flags }) => {
    const { sendAndPrint, createClient, parseTypedValue } = await import('../client/request.ts');
    return sendAndPrint(() => createClient(flags).put(key, parseTypedValue(value), { level }));
  },
});

export const deleteCommand = defineCommand({
  command: 'delete <key>',
  describe: 'delete a key of a running cluster',
  builder: declareKey,
  run: async ({ key, level, ...flags }) => {
    const { sendAndPrint, createClient } = await import('../client/request.ts');
    return sendAndPrint(() => createClient(flags).delete(key, { level }));
  },
});

/** Creates the `status`, `nodes` or `ring` command, which fetches and prints the route of the same name. */
export const createPageCommand = (page: 'status' | 'nodes' | 'ring', describe: string) =>
  defineCommand({
    command: page,
    describe,
    builder: declareJsonOutput,
    run: async ({ json = false, ...flags }) => {
      const { sendAndPrint, createClient } = await import('../client/request.ts');
      const { PAGE_FORMATS } = await import('../client/format-pages.ts');
      const send = () => createClient(flags).ask('GET', `/${page}`);
      return sendAndPrint(send, json ? undefined : PAGE_FORMATS[page]);
    },
  });

const declareWatch = (parser: Argv<GlobalFlags>) =>
  declareJsonOutput(parser)
    .positional('key', {
      type: 'string',
      describe: 'key to watch; by default all keys, or those with --prefix',
    })
    .option('prefix', textFlag('prefix of the keys to watch'))
    .option('after', textFlag('position to resume from, as --json shows it; now: new changes only'))
    .conflicts('key', 'prefix');

export const watchCommand = defineCommand({
  command: 'watch [key]',
  describe: 'print keys with their values, then each change, until Ctrl-C',
  builder: declareWatch,
  run: async ({ key, prefix = '', after, json = false, ...flags }) => {
    const { createClient } = await import('../client/request.ts');
    const { watch } = await import('../client/watch.ts');
    const watched = key === undefined ? { prefix } : { key };
    return watch(createClient(flags), watched, { after, json });
  },
});

export const shellCommand = defineCommand({
  command: 'shell',
  describe: 'insert, get and delete keys line by line',
  builder: declareAddress,
  run: async (flags) => {
    const { createClient } = await import('../client/request.ts');
    const { shell } = await import('../client/shell.ts');
    return shell(createClient(flags));
  },
});
