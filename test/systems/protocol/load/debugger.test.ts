import { writeFileSync } from 'node:fs';
import { type Debugger, Session } from 'node:inspector';
import { SourceMap } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { bundleProtocol } from '../../../../src/systems/protocol/load/bundle.ts';
import { loadProgram } from '../../../../src/systems/protocol/load/load.ts';
import { temporaryFolder } from '../../../cli/application.ts';

test('a debugger maps the lines of a protocol to its file', (t) => {
  const folder = temporaryFolder(t);
  const file = join(folder, 'mine.ts');
  writeFileSync(
    file,
    'export default async (node: object) => {\n  await null;\n  debugger;\n  return {};\n};\n',
  );
  const scripts: Debugger.ScriptParsedEventDataType[] = [];
  const session = new Session();
  session.connect();
  session.on('Debugger.scriptParsed', ({ params }) => scripts.push(params));
  session.post('Debugger.enable');
  const bundle = bundleProtocol(join(folder, 'mine.yaml'), 'mine.ts');
  loadProgram(bundle, 'mine.ts');
  session.disconnect();
  const { url, sourceMapURL = '' } = must(
    scripts.find((script) => script.url.endsWith('.protocol-bundle')),
    'the script of the protocol',
  );
  t.true(url.startsWith(`${pathToFileURL(file)}`));
  const map = new SourceMap(JSON.parse(Buffer.from(sourceMapURL.split(',')[1] ?? '', 'base64').toString()));
  const lines = bundle.split('\n');
  const stop = lines.findIndex((line) => line.includes('debugger;'));
  t.like(map.findEntry(stop, lines[stop]?.indexOf('debugger') ?? -1), {
    originalSource: `${pathToFileURL(file)}`,
    originalLine: 2,
  });
});
