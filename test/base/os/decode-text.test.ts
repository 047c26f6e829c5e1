import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { NotTextError, TextFileDecoder } from '../../../src/base/os/decode-text.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';

/** More ASCII than a decoder examines to detect the encoding, then characters of one to four bytes. */
const TEXT = `${'MAX_NNB: 10\r\n'.repeat(90)}é ключ 鍵 🔑\n`;

function bigEndian(text: string): Buffer {
  return Buffer.from(text, 'utf16le').swap16();
}

function decode(bytes: Buffer, cut: number): string {
  const decoder = new TextFileDecoder();
  const text = decoder.write(bytes.subarray(0, cut)) + decoder.write(bytes.subarray(cut));
  decoder.end();
  return text;
}

const ENCODED: readonly (readonly [string, Buffer])[] = [
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['UTF-16, low byte first', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ['UTF-16, high byte first', bigEndian(`\uFEFF${TEXT}`)],
  ['UTF-16 without a byte order mark', Buffer.from(TEXT, 'utf16le')],
  ['UTF-16 without a byte order mark, high byte first', bigEndian(TEXT)],
];

for (const [encoding, bytes] of ENCODED) {
  test(`a text in ${encoding} is read, wherever its bytes are cut`, (t) => {
    for (let cut = 1024; cut <= bytes.length; cut += 1) t.is(decode(bytes, cut), TEXT);
  });
}

const WRONG: readonly (readonly [string, Buffer, number, number])[] = [
  ['a letter in Latin-1', Buffer.from('é\nab\xe9c\n', 'latin1'), 1, 1],
  ['a letter in Latin-1 behind one in UTF-8', Buffer.from('c3a90a61c3a9e90a', 'hex'), 2, 3],
  ['a NUL', Buffer.from('a\nbc\0d'), 2, 3],
  ['a NUL in UTF-16', Buffer.from('\uFEFFa\nbc\0d', 'utf16le'), 2, 3],
  ['an end within a character', Buffer.from('a\né').subarray(0, 3), 2, 1],
];

for (const [what, bytes, line, column] of WRONG) {
  test(`${what} is refused with its line and column`, (t) => {
    t.like(
      t.throws(() => decode(bytes, bytes.length), { instanceOf: NotTextError }),
      { line, column },
    );
  });
}

test('an error after several chunks is reported with its line in the whole file', (t) => {
  const decoder = new TextFileDecoder();
  for (let line = 1; line <= 3; line += 1) decoder.write(Buffer.from('a\n'));
  decoder.write(Buffer.from('bc'));
  t.like(
    t.throws(() => decoder.write(Buffer.from([0xff]))),
    { line: 4, column: 3 },
  );
});

test('a testcase that was saved by Windows PowerShell runs', async (t) => {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, 'marked'));
  const text = 'MAX_NNB: 2\r\nCRUD_TEST: CREATE\r\n';
  writeFileSync(join(folder, 'marked/pair.conf'), `\uFEFF${text}`, 'utf16le');
  writeFileSync(join(folder, 'bare.conf'), text, 'utf16le');
  for (const file of ['marked/pair.conf', 'bare.conf']) t.is((await follow([file], folder)).status, 0, file);
});
