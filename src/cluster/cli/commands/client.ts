/** Declares the commands that send requests to a running cluster. They are implemented in `cluster/cli/client`. */
import type { Argv } from 'yargs';
import { defineCommand, switchFlag, textFlag } from '../../../cli/flags.ts';
import type { GlobalFlags } from '../../../cli/product.ts';
import { readEnvironmentVariable } from '../environment.ts';

/** Default addresses of the first three nodes of a local cluster. Only one of them has to be reachable. */
const LOCAL_NODES = '127.0.0.1:5001,127.0.0.1:5002,127.0.0.1:5003';

/** Declares `--at`, `--token` and `--tls-ca`. */
export const declareConnectionFlags = (
  parser: Argv<GlobalFlags>,
  defaultAddress: string,
  addressHelp: string,
) =>
  parser
    .option('at', {
      type: 'string',
      requiresArg: true,
      default: readEnvironmentVariable('ORRERY_AT') ?? defaultAddress,
      describe: `${addressHelp}; also read from ORRERY_AT`,
    })
    .option('token', textFlag('token of the cluster; also read from ORRERY_TOKEN'))
    .option('tls-ca', textFlag('PEM file with the CA of an encrypted cluster; also read from ORRERY_TLS_CA'));

/** Declares the connection flags, defaulting to the nodes of a local cluster. */
export const declareNodeAddressFlags = (parser: Argv<GlobalFlags>) =>
  declareConnectionFlags(parser, LOCAL_NODES, 'node addresses, host:port, separated by commas');

const declareJsonCommandFlags = (parser: Argv<GlobalFlags>) =>
  declareNodeAddressFlags(parser).option('json', { type: 'boolean', describe: 'print the response as JSON' });

const declareLevelFlags = (parser: Argv<GlobalFlags>) =>
  declareNodeAddressFlags(parser).option('level', {
    choices: ['one', 'quorum', 'linearizable', 'cas'] as const,
    requiresArg: true,
    defaultDescription: "the node's",
    describe: 'consistency level',
  });

const declareKeyCommandFlags = (parser: Argv<GlobalFlags>) =>
  declareLevelFlags(parser).positional('key', {
    type: 'string',
    demandOption: true,
    describe: 'name of the key',
  });

export const getCommand = defineCommand({
  command: 'get <key>',
  describe: 'read a key of a running cluster',
  builder: declareKeyCommandFlags,
  run: async ({ key, level, ...flags }) => {
    const { sendAndPrint, createClient } = await import('../client/request.ts');
    const client = createClient(flags);
    return sendAndPrint(client, () => client.get(key, { level }));
  },
});

export const putCommand = defineCommand({
  command: 'put <key> <value>',
  describe: 'write a key of a running cluster',
  builder: (parser) =>
    declareKeyCommandFlags(parser)
      .positional('value', {
        type: 'string',
        demandOption: true,
        describe: 'JSON or plain text; - reads standard input',
      })
      .option('text', { type: 'boolean', describe: 'store the value as text, even if it is JSON' })
      .option('ttl', textFlag('time to live, such as 500ms, 30s, 5m or 2h'))
      .option('keep-ttl', { type: 'boolean', describe: 'keep the expiry time of the current value' })
      .option('if-absent', { type: 'boolean', describe: 'write only if the key does not exist' })
      .option('if-present', { type: 'boolean', describe: 'write only if the key exists' })
      .option('if-value', textFlag('write only if the key holds this value'))
      .conflicts({ ttl: 'keep-ttl', 'if-absent': ['if-present', 'if-value'], 'if-present': 'if-value' }),
  run: async (flags) => {
    const { put } = await import('../client/keys.ts');
    return put(flags);
  },
});

export const deleteCommand = defineCommand({
  command: 'delete [key]',
  describe: 'delete a key of a running cluster, or all keys with a prefix',
  builder: (parser) =>
    declareLevelFlags(parser)
      .positional('key', { type: 'string', describe: 'name of the key' })
      .option('prefix', textFlag('prefix of the keys to delete'))
      .option('if-value', textFlag('delete only if the key holds this value'))
      .conflicts('prefix', ['key', 'if-value']),
  run: async (flags) => {
    const { deleteKeys } = await import('../client/keys.ts');
    return deleteKeys(flags);
  },
});

export const listCommand = defineCommand({
  command: 'list',
  describe: 'list the keys of a running cluster, in order',
  builder: (parser) =>
    declareLevelFlags(parser)
      .option('prefix', textFlag('prefix of the keys to list'))
      .option('start', textFlag('first key of the range, inclusive'))
      .option('end', textFlag('end of the range, exclusive'))
      .option('reverse', { type: 'boolean', describe: 'list in descending order' })
      .option('limit', textFlag('maximum number of keys', 'all'))
      .option('values', { type: 'boolean', describe: 'print the values too' })
      .option('json', { type: 'boolean', describe: 'print each key as a line of JSON' }),
  run: async (flags) => {
    const { list } = await import('../client/keys.ts');
    return list(flags);
  },
});

/** Creates the `status`, `nodes` or `ring` command, which fetches and prints the route of the same name. */
export const createStatusCommand = (route: 'status' | 'nodes' | 'ring', describe: string) =>
  defineCommand({
    command: route,
    describe,
    builder: declareJsonCommandFlags,
    run: async ({ json = false, ...flags }) => {
      const { printState, createClient } = await import('../client/request.ts');
      const { RESPONSE_FORMATS } = await import('../client/format-responses.ts');
      return printState(createClient(flags), `/${route}`, json ? undefined : RESPONSE_FORMATS[route]);
    },
  });

export const watchCommand = defineCommand({
  command: 'watch [key]',
  describe: 'print keys with their values, then each change, until Ctrl-C',
  builder: (parser) =>
    declareJsonCommandFlags(parser)
      .positional('key', {
        type: 'string',
        describe: 'key to watch; by default all keys, or those with --prefix',
      })
      .option('prefix', textFlag('prefix of the keys to watch'))
      .option('after', textFlag('position printed by --json to resume from, or "now" to skip current values'))
      .option('wait', switchFlag('wait while no node is available, and then resume'))
      .conflicts('key', 'prefix'),
  run: async ({ key, prefix = '', after, wait, json = false, ...flags }) => {
    const { createClient } = await import('../client/request.ts');
    const { watch } = await import('../client/watch.ts');
    const target = key === undefined ? { prefix } : { key };
    return watch(createClient(flags), target, { after, wait, json });
  },
});

export const shellCommand = defineCommand({
  command: 'shell',
  describe: 'insert, get and delete keys line by line',
  builder: declareNodeAddressFlags,
  run: async (flags) => {
    const { createClient } = await import('../client/request.ts');
    const { shell } = await import('../client/shell.ts');
    return shell(createClient(flags));
  },
});
