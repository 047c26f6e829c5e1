import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { quoteWord } from '../../../systems/process/command-words.ts';
import { encodeCommand } from '../readers/mongodb.ts';
import { findInstalled, type Recipe, type RecipeSettings, waitForServer } from './recipe.ts';

const READY_OUTPUT = 'Waiting for connections';
const PRIMARY_OUTPUT = 'Transition to primary complete';
/** A replica set with accounts must have a key for its members. */
const KEY_FILE = 'data/key';

/** A small cache, small files for the journal, and no statistics each second. The journal is synced as by default. */
const SETTINGS = [
  '--dbpath=/srv/data',
  '--nounixsocket',
  '--wiredTigerCacheSizeGB=0.25',
  '--wiredTigerEngineConfigString=log=(file_max=2MB,prealloc=false),eviction=(threads_min=1,threads_max=1),session_max=1000',
  '--setParameter=diagnosticDataCollectionEnabled=false',
];

/**
 * Since version 8, a thread of a new primary waits in a busy loop that counts its rounds, which the tracer cannot
 * interrupt. Without this feature that thread does not exist.
 */
const WITHOUT_OPLOG_WRITER = '--setParameter=featureFlagReduceMajorityWriteLatency=false';

/**
 * Sends the command in a file to the server, and fails unless the reply has `ok: 1`. The server's packages have no
 * client, and the shell is large.
 */
const SEND_SCRIPT = `
const socket = require('net').connect(27017, '127.0.0.1');
socket.write(Buffer.from(require('fs').readFileSync(process.argv[2], 'utf8'), 'hex'));
socket.on('data', (reply) => {
  if (reply.includes('016f6b00000000000000f03f', 'hex')) process.exit(0);
  console.error(reply.toString().replace(/[^ -~]+/g, ' '));
  process.exit(1);
});
`;

/**
 * A standalone server, or a replica set of one. `user` is a superuser, in `admin` as in the Docker image, and in
 * `database` too.
 */
export function getMongodbRecipe(settings: RecipeSettings): Recipe {
  const { service, database = 'test', user = 'root', password = '', replicaSet, port, initKinds } = settings;
  const server = findInstalled(['mongod'], { conda: 'mongodb' });
  const shell = initKinds.includes('.js') ? [findInstalled(['mongosh', 'mongo'], { conda: 'mongosh' })] : [];
  const node = realpathSync(process.execPath);
  const files: Record<string, string> = { 'send.cjs': SEND_SCRIPT };
  const send = (file: string, command: object): string => {
    files[file] = encodeCommand(command).toString('hex');
    return `${quoteWord(node)} send.cjs ${file}`;
  };
  const waitFor = (output: string): string => waitForServer(`grep -q '${output}' server.log`, 'server.log');
  const createUsers = (password === '' ? [] : [...new Set(['admin', database])]).map(($db, index) =>
    send(`user${index}`, { createUser: user, pwd: password, roles: [{ role: 'root', db: 'admin' }], $db }),
  );
  // The service has no name yet. So the member is renamed last, as in the manual's "Change Hostnames in a Replica Set".
  const [initiate, rename] =
    replicaSet === undefined
      ? [[], []]
      : [
          [
            send('initiate', {
              replSetInitiate: { _id: replicaSet, members: [{ _id: 0, host: '127.0.0.1:27017' }] },
              $db: 'admin',
            }),
            waitFor(PRIMARY_OUTPUT),
            `echo simulated >${KEY_FILE} && chmod 600 ${KEY_FILE}`,
          ],
          [
            send('rename', {
              findAndModify: 'system.replset',
              update: { $set: { 'members.0.host': `${service}:${port}` } },
              $db: 'local',
            }),
          ],
        ];
  const words = [
    server,
    ...SETTINGS,
    ...(readMajorVersion(server) >= 8 ? [WITHOUT_OPLOG_WRITER] : []),
    ...(replicaSet === undefined ? [] : [`--replSet=${replicaSet}`]),
  ];
  const auth = replicaSet === undefined ? '--auth' : `--keyFile=/srv/${KEY_FILE}`;
  return {
    programs: [server, ...shell, ...(createUsers.length + initiate.length > 0 ? [node] : [])],
    files,
    create: [
      'mkdir data',
      `${words.map(quoteWord).join(' ')} >server.log & server=$!`,
      waitFor(READY_OUTPUT),
      ...initiate,
      ...createUsers,
    ],
    runners: { '.js': (file) => `${quoteWord(shell[0] ?? '')} --quiet "$MONGO_INITDB_DATABASE" ${file} >&2` },
    stop: [...rename, 'kill "$server"', 'wait "$server"'],
    initEnv: {
      MONGO_INITDB_DATABASE: database,
      MONGO_INITDB_ROOT_USERNAME: user,
      MONGO_INITDB_ROOT_PASSWORD: password,
    },
    command: omitOverridden(
      [...words, '--bind_ip=0.0.0.0', `--port=${port}`, ...(password === '' ? [] : [auth])],
      settings.args,
    ),
    readyOutput: replicaSet === undefined ? READY_OUTPUT : PRIMARY_OUTPUT,
  };
}

/** The other servers take the last value of an option, but `mongod` refuses to start if it gets an option twice. */
function omitOverridden(words: readonly string[], args: readonly string[] = []): readonly string[] {
  const getName = (word: string): string => word.replace(/^--setParameter=/, '').replace(/=.*/s, '');
  const given = new Set(args.map(getName));
  return words.filter((word) => !given.has(getName(word)));
}

function readMajorVersion(server: string): number {
  return Number(/v(\d+)\./.exec(spawnSync(server, ['--version'], { encoding: 'utf8' }).stdout)?.[1]);
}
