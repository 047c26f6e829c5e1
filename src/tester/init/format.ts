/** Writes a draft as a scenario for people to read and edit. */

import { Document, isCollection, isScalar, isSeq, visit } from 'yaml';
import { SERVER_PORTS } from '../../scenario/processes.ts';
import { quoteWord } from '../../systems/process/command-words.ts';
import { escapePlaceholders } from '../plan/placeholders.ts';
import { type Application, chooseFreeName, type Draft, type Server } from './draft.ts';

type Fields = Readonly<Record<string, unknown>>;

/** A project's Redis saves by default, and so keeps its keys over a graceful restart. Plain `use: redis` does not. */
const SAVE_AT_STOP = ['--save', '3600', '1'];

/** The client of a new scenario. */
export interface FirstClient {
  readonly name: string;
  readonly url: string;
  readonly after: string;
  /** It calls these too, after `url`. */
  readonly otherUrls?: readonly string[];
  /** Set if the server may not speak HTTP, and so never respond. */
  readonly timeoutSeconds?: number;
  /** Whether the application's own tests take its place. */
  readonly runsTests?: boolean;
}

export function formatScenario(draft: Draft, client: FirstClient): string {
  const { servers, mailServers, applications, leftOut, comments, seeded } = draft;
  const target = applications.find(({ name }) => name === client.after);
  const shareEnv = createSharer();
  const services = [
    ...servers.map((server) => ({ ...server, fields: escapePlaceholders(toServerFields(server)) })),
    ...mailServers.map((server) => ({
      ...server,
      fields: { use: 'smtp', port: server.port, aliases: server.aliases },
    })),
    ...applications.map((application) => ({
      ...application,
      fields: toApplicationFields(application, shareEnv),
    })),
  ];
  const clients = [
    ...(draft.join === undefined
      ? []
      : [toJoinEntry(draft.join, chooseFreeName(draft, 'join'), applications)]),
    ...(target && seeded ? [toSeedEntry(target, chooseFreeName(draft, 'seed'))] : []),
    target && client.runsTests
      ? toTestsEntry(target, chooseFreeName(draft, 'tests'))
      : toClientEntry(client, target),
  ];
  const sections = { services: toSection(services), clients: toSection(clients) };
  const document = new Document(sections, { anchorPrefix: 'env' });
  document.commentBefore = formatComments([
    'Written by `orrery init`. `orrery help scenario` lists all fields.',
    ...comments,
  ]);
  visit(document, {
    Pair(_, { key, value }, path) {
      if (!isScalar(key) || !isCollection(value)) return;
      if (isSeq(value) || ((key.value === 'ready' || key.value === 'limits') && path.length > SERVICE_DEPTH))
        value.flow = true;
      const entry = [...services, ...clients].find(({ name }) => name === key.value);
      if (entry !== undefined && path.length === SERVICE_DEPTH)
        key.commentBefore = formatComments(entry.comments);
      if (key.value === 'clients' && path.length < SERVICE_DEPTH && !client.runsTests)
        value.comment = formatTestsClient(target);
      if (key.value === 'services' && path.length < SERVICE_DEPTH)
        value.comment = formatComments(
          [...leftOut].map(([name, reason]) => `${name} is left out: ${reason}.`),
        );
    },
  });
  return document.toString({ lineWidth: 0 });
}

/** The nodes above a service: the document, its map, the pair `services`, and that pair's map. */
const SERVICE_DEPTH = 4;

interface Entry {
  readonly name: string;
  readonly comments: readonly string[];
  readonly fields: Fields;
}

function toSection(entries: readonly Entry[]): Fields {
  const isPresent = (value: unknown): boolean =>
    value !== undefined && !(value instanceof Object && Object.keys(value).length === 0);
  return Object.fromEntries(
    entries.map(({ name, fields }) => [
      name,
      Object.fromEntries(Object.entries(fields).filter(([, value]) => isPresent(value))),
    ]),
  );
}

/** Returns one object for equal ones. YAML writes it once, with an anchor, so that it is edited in one place. */
function createSharer(): (fields: Fields) => Fields {
  const known = new Map<string, Fields>();
  return (fields) => {
    const key = JSON.stringify(fields);
    if (!known.has(key)) known.set(key, fields);
    return known.get(key) ?? fields;
  };
}

function toClientEntry(
  { name, url, otherUrls = [], after, timeoutSeconds }: FirstClient,
  target: Application | undefined,
): Entry {
  const comments = ['Put your own requests here, such as: sh flow.sh. Status 0 is a pass.'];
  const urls = [url, ...otherUrls].map(quoteWord).join(' -o /dev/null ');
  const limit = timeoutSeconds === undefined ? '' : ` -m ${timeoutSeconds}`;
  return {
    name,
    comments,
    fields: {
      command: `curl -sS${limit} -o /dev/null -w '%{http_code}' ${urls}`,
      after: target?.port && after,
    },
  };
}

function toJoinEntry(
  { script, envFiles }: NonNullable<Draft['join']>,
  name: string,
  nodes: readonly Application[],
): Entry {
  const after = nodes.filter(({ port }) => port !== undefined).map((node) => node.name);
  const fields = escapePlaceholders({
    setup: true,
    command: 'sh join.sh',
    after,
    files: { 'join.sh': script },
    envFile: [...envFiles],
  });
  return { name, comments: ['The requests with which the start script joins the nodes.'], fields };
}

/** A test runner compiles and loads the whole application in one go. */
const TEST_LIMITS = { cpuSeconds: 120, memoryMb: 4096 };

function toTestsEntry(application: Application, name: string): Entry {
  const env = new Map([...application.env, ['NODE_ENV', 'test']]);
  const fields = {
    command: application.apiTests,
    ...toSurroundings({ ...application, env, limits: TEST_LIMITS }),
  };
  return { name, comments: [], fields };
}

/** It is a client, so that it also waits for an application that creates its tables when it starts. */
function toSeedEntry(application: Application, name: string): Entry {
  const fields = {
    setup: true,
    ...escapePlaceholders({ command: application.seed }),
    ...toSurroundings(application),
  };
  return { name, comments: ["The project's seed script fills the tables."], fields };
}

/** Returns the fields with which another command of the project finds what the application finds. */
function toSurroundings(application: Application): Fields {
  const { cwd, limits, mounts, volumes, files, envFile, env } = toApplicationFields(
    { ...application, port: undefined },
    (own) => own,
  );
  return { cwd, limits, mounts, volumes, files, envFile, env };
}

/** Returns a comment with a client that runs the application's own tests. */
function formatTestsClient(application: Application | undefined): string {
  if (application?.apiTests === undefined) return '';
  const text = new Document(toSection([toTestsEntry(application, 'tests')])).toString({ lineWidth: 0 });
  return `The project's own tests can be the flow, in place of the client above:\n${text.trimEnd()}`.replace(
    /^/gm,
    ' ',
  );
}

function toServerFields({
  kind,
  port,
  database,
  user,
  password,
  replicaSet,
  init,
  args,
  aliases,
}: Server): Fields {
  const common = { use: kind, port: port === SERVER_PORTS[kind] ? undefined : port };
  if (kind === 'redis')
    return {
      ...common,
      password,
      args: args.includes('--save') ? args : [...SAVE_AT_STOP, ...args],
      aliases,
    };
  const isUsual = kind === 'postgres' && (user ?? kind) === kind && database === kind;
  return { ...common, ...(isUsual ? {} : { database, user }), password, replicaSet, init, args, aliases };
}

function toApplicationFields(application: Application, shareEnv: (env: Fields) => Fields): Fields {
  const { command, cwd, port, hosts, after, ready, aliases, envFiles, env } = application;
  // `port` sets PORT.
  const variables = [...env].filter(([name, value]) => name !== 'PORT' || value !== `${port}`);
  const fields = escapePlaceholders({
    command,
    prepare: application.prepare,
    cwd: cwd === '.' ? undefined : cwd,
    port,
    hosts,
    hostname: application.hostname,
    address: application.address,
    start: application.start,
    after: after.length === 1 ? after[0] : [...after],
    ready,
    limits: application.limits && { ...application.limits },
    aliases: [...aliases],
    mounts: { ...application.mounts },
    volumes: application.volumes?.slice(),
    files: { ...application.files },
    envFile: envFiles.length === 1 ? envFiles[0] : [...envFiles],
    env: Object.fromEntries(variables),
  });
  return { ...fields, env: shareEnv(fields['env'] as Fields) };
}

function formatComments(comments: readonly string[]): string {
  return comments.map((text) => ` ${text.replace(/\s+/g, ' ')}`).join('\n');
}
