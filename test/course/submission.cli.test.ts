import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createZipArchiveSync, ZipEntry } from 'node:zlib';
import ava, { type ExecutionContext } from 'ava';
import { findHandout } from '../../src/course/grade/handout.ts';
import { isSubmission, openSubmission } from '../../src/course/grade/submission.ts';
import { filesIn, temporaryFolder } from '../cli/application.ts';

type Texts = Readonly<Record<string, string>>;

// Each test sets the cache of this process.
const test = ava.serial;
const SOLUTION = { 'MP1Node.cpp': 'nodes', 'EmulNet.h': 'network', 'Log.h': '', 'Params.h': '' };
const HEADERS = { 'mp1/Log.h': '', 'mp1/Params.h': '', 'mp2/Log.h': '', 'mp2/Params.h': '' };
const HANDOUT = {
  ...Object.fromEntries(Object.keys(HEADERS).map((name) => [`handout/${name}`, ''])),
  'handout/mp1/EmulNet.h': 'network 1',
  'handout/mp1/MP1Node.h': 'template',
  'handout/mp1/Application.o': 'object',
  'handout/mp2/EmulNet.h': 'network 2',
  'handout/mp2/HashTable.h': 'table',
  'handout/mp2/MP2Node_solved.cpp': "the teacher's solution",
};

function createProject(t: ExecutionContext, texts: Texts = {}): (name: string) => string {
  const folder = temporaryFolder(t);
  Object.assign(process.env, { ORRERY_CACHE: join(folder, 'cache') });
  for (const [name, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return (name) => join(folder, name);
}

function pack(texts: Texts, ...more: readonly ZipEntry[]): Buffer {
  const entries = Object.entries(texts).map(([name, text]) => ZipEntry.createSync(name, Buffer.from(text)));
  return Buffer.concat([...createZipArchiveSync([...entries, ...more])]);
}

function openZip(t: ExecutionContext, bytes: Buffer) {
  const path = createProject(t)('ann.ZIP');
  writeFileSync(path, bytes);
  return openSubmission(path, undefined);
}

test('a zip file is unpacked without its wrappers and links, also with backslashes', (t) => {
  const clutter = { '__MACOSX/mp1/MP1Node.cpp': '', 'mp1/._MP1Node.cpp': '', 'mp1\\': '' };
  const texts = { 'mp1\\MP1Node.cpp': 'nodes', './mp1/EmulNet.h': 'network', ...clutter };
  const { protocol, membership, remarks } = openZip(t, pack(texts, ZipEntry.createSymlink('mp1/up', '..')));
  t.deepEqual(filesIn(protocol), { 'mp1/EmulNet.h': 'network', 'mp1/MP1Node.cpp': 'nodes' });
  t.is(membership, join(protocol, 'mp1'));
  t.deepEqual(remarks, ['links are not unpacked: mp1/up']);
});

test('a zip file that cannot be used is named with its cause', (t) => {
  const whole = pack(SOLUTION);
  const huge = Buffer.from(whole);
  const sizeOffset = huge.indexOf('PK\x01\x02') + 24;
  huge.writeUInt32LE(2 ** 29, sizeOffset);
  const many = Object.fromEntries(Array.from({ length: 10_001 }, (_, index) => [index, '']));
  for (const [bytes, cause] of [
    [whole.subarray(0, 100), /cannot be unpacked: .*; pack it again/],
    [Buffer.from(whole.toString('latin1').replace('nodes', 'nodez'), 'latin1'), /cannot be unpacked: .*CRC/],
    [huge, /more than 256 MiB/],
    [pack(many), /or 10000 files/],
    [pack({ ...SOLUTION, 'a/../../x': '' }), /the path \.\.\/x, which leads out/],
    [pack({ ...SOLUTION, '..\\x': '' }), /the path \.\.\/x, which leads out/],
    [pack({ ...SOLUTION, '/x': '' }), /the path \/x, which leads out/],
    [pack({ ...SOLUTION, 'EmulNet.h/x': '' }), /names of its files clash/],
    [pack({ 'bob.zip': '' }), /holds other zip files/],
    [pack({ 'notes.txt': '' }), /has no MP1Node\.cpp/],
    [pack({}), /has no MP1Node\.cpp/],
  ] as const) {
    const { path, error = '' } = openZip(t, bytes);
    t.regex(error, cause);
    t.true(error.startsWith(path), error);
  }
});

test("a student's folder may hold the zip file", (t) => {
  const at = createProject(t, { 'ann/mp1.zip': '', 'tests/a.zip': '', 'tests/read.conf': '' });
  writeFileSync(at('ann/mp1.zip'), pack(SOLUTION));
  t.deepEqual(filesIn(openSubmission(at('ann'), undefined).protocol), SOLUTION);
  t.deepEqual([at('ann'), at('tests')].map(isSubmission), [true, false]);
  writeFileSync(at('ann/old.zip'), '');
  t.regex(openSubmission(at('ann'), undefined).error ?? '', /several zip files/);
});

test('the copy of a submission keeps its name and its contents', (t) => {
  const { path, protocol } = openZip(t, pack(SOLUTION));
  writeFileSync(join(protocol, 'MP1Node.cpp'), 'an experiment');
  t.is(openSubmission(path, undefined).protocol, protocol);
  writeFileSync(path, pack({ ...SOLUTION, 'MP1Node.cpp': 'version 2' }));
  t.not(openSubmission(path, undefined).protocol, protocol);
  t.is(readFileSync(join(protocol, 'MP1Node.cpp'), 'utf8'), 'nodes');
});

test('only the node files are laid on the handout of each assignment', (t) => {
  const at = createProject(t, {
    ...HANDOUT,
    'ann/a/MP1Node.cpp': 'a',
    'ann/a/EmulNet.h': 'edited',
    'ann/b/MP1Node.cpp': 'b1',
    'ann/b/MP2Node.cpp': 'b2',
    'ann/b/Extra.h': '',
    'ann/b/HashTable.h': 'table',
  });
  const { protocol, remarks, replaced } = openSubmission(at('ann'), findHandout(at('handout')));
  t.deepEqual(replaced, ['EmulNet.h']);
  t.deepEqual(filesIn(protocol), {
    ...HEADERS,
    'mp1/EmulNet.h': 'network 1',
    'mp1/MP1Node.cpp': 'a',
    'mp1/MP1Node.h': 'template',
    'mp2/EmulNet.h': 'network 2',
    'mp2/HashTable.h': 'table',
    'mp2/MP1Node.cpp': 'b1',
    'mp2/MP2Node.cpp': 'b2',
  });
  t.regex(remarks.join(), /and not Extra\.h$/);
});

test('a missing path, or a part of the framework, is an obstacle and no error', (t) => {
  const at = createProject(t, { 'ann/MP1Node.cpp': '', 'ann/Log.h': '', 'handout/EmulNet.h': '' });
  for (const name of ['typo', 'typo.zip'])
    t.like(openSubmission(at(name), undefined), {
      error: undefined,
      obstacle: `${at(name)}: no such file or folder`,
    });
  t.regex(
    openSubmission(at('ann'), undefined).obstacle ?? '',
    /lacks the framework's EmulNet\.h and Params\.h/,
  );
  t.throws(() => findHandout(at('handout')), { message: /lacks the framework's Log\.h and Params\.h/ });
});

test('a handout with one assignment decides which one is graded', (t) => {
  const at = createProject(t, {
    ...HANDOUT,
    'ann/MP1Node.cpp': '',
    'ann/MP2Node.cpp': '',
    'bob/MP1Node.cpp': '',
  });
  const { protocol, membership, store } = openSubmission(at('ann'), findHandout(at('handout/mp1')));
  t.deepEqual([membership, store], [protocol, undefined]);
  t.regex(openSubmission(at('bob'), findHandout(at('handout/mp2'))).error ?? '', /bob has no MP2Node\.cpp/);
  t.throws(() => findHandout(at('ann')), { message: /has no EmulNet\.h/ });
});

test("a link does not bring the teacher's file onto the handout", (t) => {
  const at = createProject(t, { ...HANDOUT, 'ann/MP1Node.cpp': '' });
  symlinkSync(at('handout/mp2/MP2Node_solved.cpp'), at('ann/MP2Node.cpp'));
  t.regex(openSubmission(at('ann'), findHandout(at('handout'))).error ?? '', /MP2Node\.cpp is a link/);
});
