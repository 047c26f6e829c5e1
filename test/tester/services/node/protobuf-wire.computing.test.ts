/** The expected bytes and texts were recorded with release 0.13.0. Saved findings replay only while they stay the same. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { openMethod } from '../../../../src/tester/services/node/codecs/protobuf.ts';
import { readProto } from '../../../../src/tester/services/node/codecs/read-proto.ts';
import { temporaryFolder } from '../../../cli/application.ts';

const PROTO3 = 'syntax = "proto3";';
const PROTO2 = 'syntax = "proto2";';
const EDITION_2023 = 'edition = "2023";';
const EDITION_2024 = 'edition = "2024"; option features.field_presence = IMPLICIT;';
const IMPORTS = ['struct', 'timestamp', 'wrappers'].map((name) => `import "google/protobuf/${name}.proto";`);
const SCALARS = 'int32 a = 1; string b = 2; bool c = 3; E d = 4; bytes e = 5; double f = 6; uint64 g = 7;';
const DEFAULTS = { a: 0, b: '', c: false, d: 'A', e: '', f: 0, g: 0 };

const REQUESTS: readonly (readonly [
  name: string,
  head: string,
  fields: string,
  body: object,
  hex: string,
])[] = [
  ['defaults of proto3', PROTO3, SCALARS, DEFAULTS, '08001200180020002a003100000000000000003800'],
  ['defaults of edition 2023', EDITION_2023, SCALARS, DEFAULTS, '08001200180020002a003100000000000000003800'],
  ['defaults of edition 2024', EDITION_2024, SCALARS, DEFAULTS, '08001200180020002a003100000000000000003800'],
  ['absent fields', PROTO3, SCALARS, {}, ''],
  [
    'defaults of proto2',
    PROTO2,
    'optional int32 a = 1 [default = 7]; required E b = 2;',
    { a: 7, b: 0 },
    '08071000',
  ],
  ['absent required fields', PROTO2, 'required int32 a = 1; required M b = 2;', {}, ''],
  [
    'a field without presence',
    EDITION_2023,
    'bytes a = 1 [features.field_presence = IMPLICIT];',
    { a: '' },
    '0a00',
  ],
  [
    'lists',
    PROTO3,
    'repeated sint32 a = 1; repeated E b = 2; repeated string c = 3;',
    { a: [0, -1], b: ['A', 1], c: [''] },
    '08000801100010011a00',
  ],
  ['a packed list of proto2', PROTO2, 'repeated int32 a = 1 [packed = true];', { a: [0, 1] }, '08000801'],
  [
    'a packed list of an edition',
    EDITION_2023,
    'repeated int32 a = 1 [features.repeated_field_encoding = PACKED];',
    { a: [0, 1] },
    '08000801',
  ],
  [
    'maps',
    PROTO3,
    'map<string, int32> a = 1; map<int32, M> b = 2;',
    { a: { '': 0 }, b: { '0': {} } },
    '0a040a001000120408001200',
  ],
  ['a oneof', PROTO3, 'oneof kind { int32 a = 1; string b = 2; }', { b: '' }, '1200'],
  [
    'nested messages',
    PROTO3,
    'message N { int32 a = 1; M b = 2; } N n = 1;',
    { n: { a: 0, b: {} } },
    '0a0408001200',
  ],
  [
    'numbers of 64 bits',
    PROTO3,
    'int64 a = 1; fixed64 b = 2;',
    { a: '-9223372036854775808', b: '18446744073709551615' },
    '088080808080808080800111ffffffffffffffff',
  ],
  [
    'well-known types',
    PROTO3,
    'google.protobuf.Timestamp a = 1; google.protobuf.StringValue b = 2; google.protobuf.Value c = 3;',
    { a: { seconds: 0 }, b: { value: '' }, c: { nullValue: 0 } },
    '0a02080012020a001a020800',
  ],
];

const RESPONSES: readonly (readonly [
  name: string,
  head: string,
  fields: string,
  hex: string,
  json: string,
])[] = [
  ['absent fields', PROTO3, SCALARS, '', '{"a":0,"c":false,"d":"A","f":0,"g":0}'],
  ['a damaged text', PROTO3, 'string a = 1;', '0a02c328', '{"a":"\ufffd("}'],
  [
    'a damaged text that should be verified',
    EDITION_2023,
    'string a = 1 [features.utf8_validation = VERIFY];',
    '0a02c328',
    '{"a":"\ufffd("}',
  ],
  ['a damaged key of a map', PROTO3, 'map<string, int32> a = 1;', '0a050a01ff1001', '{"a":{"\ufffd":1}}'],
  [
    'a damaged text of a well-known type',
    PROTO3,
    'google.protobuf.StringValue a = 1;',
    '0a030a01ff',
    '{"a":{"value":"\ufffd"}}',
  ],
  ['a packed list', PROTO3, 'repeated int32 a = 1;', '0a020001', '{"a":[0,1]}'],
  [
    'unknown numbers of a closed enum',
    PROTO2,
    'optional E a = 1; repeated E b = 2;',
    '08051005',
    '{"b":[5],"a":5}',
  ],
  ['an absent required field', PROTO2, 'required int32 a = 1;', '', '{"a":0}'],
];

function open(t: ExecutionContext, head: string, fields: string) {
  const file = join(temporaryFolder(t), 'echo.proto');
  const definitions = `enum E { A = 0; B = 1; } message M { ${fields} } service S { rpc Echo(M) returns (M); }`;
  writeFileSync(file, [head, ...IMPORTS, 'package a.b;', definitions].join('\n'));
  return openMethod(readProto(file, []), 'Echo');
}

test('a request has the recorded bytes', (t) => {
  for (const [name, head, fields, body, hex] of REQUESTS)
    t.is(open(t, head, fields).encode(body).toHex(), hex, name);
});

test('a response has the recorded text', (t) => {
  for (const [name, head, fields, hex, json] of RESPONSES)
    t.is(open(t, head, fields).decode(Uint8Array.fromHex(hex)), json, name);
});
