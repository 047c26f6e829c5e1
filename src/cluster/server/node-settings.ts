import type * as v from 'valibot';
import { ADDRESS_LIST_TYPE, ADDRESS_TYPE } from './address-types.ts';
import { SCAN_TYPE } from './scan-addresses.ts';
import { CAPACITY_TYPE, SIZE_TYPE } from './size-types.ts';
import { DEFAULT_STORAGE, STORAGES } from './storage/engine.ts';
import { BOOLEAN_TYPE, enumType, FILE_TYPE, integerType, textType, type ValueType } from './value-types.ts';

/** Defines one setting of a node. Its flag, environment variable and file key are derived from it. */
export interface NodeSetting {
  readonly type: ValueType<v.GenericSchema<unknown, unknown>>;
  /** Value if the setting is not given. */
  readonly defaultValue?: string | number | boolean | readonly string[];
  /** Describes the default in `--help`, for a setting without a fixed `defaultValue`. */
  readonly defaultText?: string;
  /** The `--help` text, without the choices. It starts with a noun or verb and fits in 80 columns. */
  readonly help: string;
  /** Set if the value is or may contain a credential. It is then kept out of messages and command lines. */
  readonly isSecret?: true;
  /**
   * Which commands accept the flag. By default both `serve` and `cluster`, which forwards it to its nodes.
   * - `own`: both commands, but `cluster` gives each node a value of its own.
   * - `serve`: only `serve`.
   * - `test`: neither. Torture tests set it through the environment.
   */
  readonly scope?: 'own' | 'serve' | 'test';
}

export const MAX_REPLICAS = 7;

/** All settings of a node, in `--help` order. `readConfiguration` validates user input against this table. */
export const NODE_SETTINGS = {
  data: {
    type: textType('a folder'),
    defaultText: 'orrery-data/node-PORT; for cluster, out/cluster',
    help: 'data folder',
    scope: 'own',
  },
  storage: {
    type: enumType([...STORAGES, 'memory']),
    defaultText: DEFAULT_STORAGE,
    help: 'storage engine',
  },
  cluster: {
    type: textType('letters, digits, dots, _ and -, up to 64', /^[\w.-]{1,64}$/),
    defaultValue: 'orrery',
    help: 'cluster name; nodes with another name are refused',
  },
  /** Only the founding node uses this. Nodes that join adopt the cluster's value. */
  replicas: {
    type: integerType(1, MAX_REPLICAS),
    help: `replication factor of a new cluster, 1 to ${MAX_REPLICAS}`,
    scope: 'own',
  },
  /** `countExpectedNodes` has the default. */
  expectNodes: {
    type: integerType(1, 10_000),
    defaultText: 'all of --join; a majority of --replicas; 2 with --scan',
    help: 'nodes that a new cluster waits for before it serves',
    scope: 'serve',
  },
  /** Authenticates both client requests and connections between nodes. */
  token: {
    type: textType('any nonempty string'),
    help: 'access token of clients and nodes; required beyond loopback',
    isSecret: true,
  },
  readToken: {
    type: textType('any nonempty string'),
    help: 'access token of read-only clients',
    isSecret: true,
  },
  tokenFile: {
    type: FILE_TYPE,
    help: 'file with accepted tokens, one a line; read again when it changes',
  },
  readTokenFile: {
    type: FILE_TYPE,
    help: 'file with accepted tokens of read-only clients, one a line',
  },
  tlsCert: {
    type: FILE_TYPE,
    help: 'PEM file with the certificate; encrypts all connections',
  },
  tlsKey: {
    type: FILE_TYPE,
    help: "PEM file with the certificate's key",
  },
  /** If set, peers must present a certificate signed by this CA. */
  tlsCa: {
    type: FILE_TYPE,
    help: 'PEM file with the CA that signs the certificates of all nodes',
  },
  insecure: {
    type: BOOLEAN_TYPE,
    defaultValue: false,
    help: 'allow access from other machines and under any host name without a token',
  },
  /** Raise it on machines under heavy load. */
  operationTimeoutMs: {
    type: integerType(50, 10_000),
    defaultValue: 1_000,
    help: 'time to wait for replicas to reply',
  },
  /** The value of the ring leader counts, so all nodes should have the same. */
  evictAfterMs: {
    type: integerType(0, 0x7fff_ffff),
    defaultValue: 300_000,
    help: 'time after which a node that is down is removed from the ring; 0: never',
  },
  /** Far more than synchronized clocks differ, and far less than the ten minutes for which a transaction is remembered. */
  maxClockSkewSeconds: {
    type: integerType(0, 600),
    defaultValue: 10,
    help: 'tolerated difference of clocks; 0: no limit',
  },
  /** `docs/store/consistency.md#caches` explains these modes and the prefetch strategies. */
  cache: {
    type: enumType(['off', 'ttl', 'validate', 'invalidate', 'update', 'lease']),
    defaultValue: 'off',
    help: 'cache mode',
  },
  prefetch: {
    type: enumType(['none', 'sequential', 'refresh-ahead', 'successors', 'warm-start']),
    defaultValue: 'none',
    help: 'cache prefetch strategy',
  },
  cacheTtlMs: {
    type: integerType(1, 600_000),
    defaultValue: 2_000,
    help: 'lifetime of a cached value; a lease is at most 40 % of the operation timeout',
  },
  capacity: {
    type: CAPACITY_TYPE,
    help: 'maximum number or size of values, as 1000, 64MB or 1000,64MB; evicts by LRU',
  },
  compat: {
    type: BOOLEAN_TYPE,
    defaultValue: false,
    help: 'serve the legacy routes too, such as /setkey, /getkey and /api/…',
  },
  requestTimeoutMs: {
    type: integerType(100, 3_600_000),
    defaultValue: 30_000,
    help: 'close a connection whose request stalls for this long',
  },
  maxValueBytes: {
    type: integerType(1, 64 * 1024 * 1024),
    defaultValue: 1024 * 1024,
    help: 'size limit of a value, as JSON',
  },
  maxMemory: {
    type: SIZE_TYPE,
    defaultText: 'about half of the Node.js heap',
    help: 'memory limit for data, which may exceed the heap; more is refused',
  },
  otlpEndpoint: {
    type: textType('a URL, such as http://127.0.0.1:4318', /^https?:\/\/[^\s/]+(\/\S*)?$/),
    help: 'URL of a collector for traces, OTLP over HTTP',
    isSecret: true,
  },
  /** The path of the flight record. Each start begins a new one, and keeps the last as `NAME.before.EXT`. */
  flight: {
    type: FILE_TYPE,
    help: 'file that records every input of the node, for replay',
    scope: 'own',
  },
  /** When the file reaches this size, recording stops and the node keeps running. */
  flightMegabytes: {
    type: integerType(1, 1_000_000),
    defaultValue: 64,
    help: 'size limit of the --flight file',
  },
  logLevel: {
    type: enumType(['debug', 'info', 'warn', 'error', 'silent']),
    defaultValue: 'info',
    help: 'log level',
  },
  /** Port 0 picks any free port. */
  listen: {
    type: ADDRESS_TYPE,
    defaultValue: '127.0.0.1:5001',
    help: 'address for clients and nodes, host:port',
    scope: 'serve',
  },
  advertise: {
    type: ADDRESS_TYPE,
    help: 'address for clients and other nodes, if it differs from --listen',
    scope: 'serve',
  },
  /** The first address may be this node's own. The node then founds the cluster if no other one answers. */
  join: {
    type: ADDRESS_LIST_TYPE,
    defaultValue: [],
    help: 'nodes of the cluster to join, host:port, separated by commas',
    scope: 'serve',
  },
  joinOnly: {
    type: BOOLEAN_TYPE,
    defaultValue: false,
    help: 'never found a cluster; wait until an existing one is reachable',
    scope: 'serve',
  },
  scan: {
    type: SCAN_TYPE,
    help: 'addresses to search for nodes to join: host:first-last, 10.0.0.0/24:port',
    scope: 'serve',
  },
  node: {
    type: integerType(1, 0x7fff_ffff),
    defaultText: 'random',
    help: 'ID of a new node; must never have been used before',
    scope: 'serve',
  },
  /** Fault injection options for torture tests. `FaultInjection.parse` validates the JSON. */
  drill: {
    // The pattern accepts any text, even an empty one.
    type: textType('JSON', /^/),
    help: '',
    scope: 'test',
  },
} as const satisfies Readonly<Record<string, NodeSetting>>;
