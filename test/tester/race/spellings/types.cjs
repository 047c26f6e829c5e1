// For each type, how a value that stands for a count is written. Two counts differ as little as the type allows.
const long = (n) => `${'x'.repeat(5000)}${n}`;
const bytes = (n) => Buffer.of(0xff, 0x80 + n);
const uuid = (n) => `00000000-0000-4000-8000-00000000000${n}`;
const big = (n) => `${2n ** 62n + BigInt(n)}`;
const time = (n) => `2020-01-01 00:00:00.00${n}`;

const sql = {
  bigint: big,
  'decimal(30, 20)': (n) => `0.1000000000000000000${n}`,
  'double precision': (n) => `1.00000000000001${n}`,
  text: long,
  date: (n) => `2020-01-0${n + 1}`,
  time: (n) => `00:00:0${n}`,
  'bit(8)': (n) => n,
  json: (n) => `{"count": ${big(n)}}`,
};

exports.postgres = {
  ...sql,
  'bit(8)': (n) => n.toString(2).padStart(8, '0'),
  boolean: (n) => n % 2 === 1,
  bytea: bytes,
  timestamptz: time,
  interval: (n) => `${n} seconds`,
  uuid,
  jsonb: (n) => `{"${n}": true}`,
  'int[]': (n) => [n],
  inet: (n) => `10.0.0.${n}`,
};

exports.mysql = {
  ...sql,
  blob: bytes,
  'binary(2)': bytes,
  'datetime(3)': time,
  'char(36)': uuid,
  "enum('a','b','c','d','e','f','g','h')": (n) => 'abcdefgh'[n],
};

const bson = () => require('mongodb');

exports.mongodb = {
  string: long,
  binary: (n) => Buffer.from(long(n)),
  long: (n) => bson().Long.fromString(big(n)),
  decimal: (n) => bson().Decimal128.fromString(`1.${n}`),
  date: (n) => new Date(Date.UTC(2020, 0, 1) + n),
  objectId: (n) => new (bson().ObjectId)(`${n}`.padStart(24, '0')),
  document: (n) => ({ [n]: true }),
  array: (n) => Array(n).fill(null),
};

// The command that stores a count in an empty key.
exports.redis = {
  string: (n) => ['SET', long(n)],
  bytes: (n) => ['SET', bytes(n)],
  hash: (n) => ['HSET', n, 'x'],
  list: (n) => ['RPUSH', n],
  set: (n) => ['SADD', n],
  'sorted set': (n) => ['ZADD', n, 'x'],
  stream: (n) => ['XADD', '*', 'count', n],
};
