import test from 'ava';
import { circlesAmong } from './circles.ts';
import { parse, sourcesUnder } from './sources.ts';

/** The subfolder of a top folder that holds the file. A file directly in a top folder stands for itself. */
function subfolderOf(file: string): string {
  return file.split('/').slice(0, 3).join('/');
}

/** The same, one level deeper. */
function innerFolderOf(file: string): string {
  return file.split('/').slice(0, 4).join('/');
}

test('no subfolder of a top folder imports itself by way of others', (t) => {
  t.deepEqual(circlesAmong(sourcesUnder('src'), subfolderOf), []);
});

test('no folder of a search or an explanation imports itself by way of others', (t) => {
  const sources = ['src/runner/search', 'src/runner/explain', 'src/tester/services/explain'].flatMap(
    (folder) => sourcesUnder(folder),
  );
  t.deepEqual(circlesAmong(sources, innerFolderOf), []);
});

test('no folder within a subfolder of sim or scenario imports itself by way of others', (t) => {
  t.deepEqual(circlesAmong(sourcesUnder('src/sim', 'src/scenario'), innerFolderOf), []);
});

test('a circle between folders is found where no file imports itself', (t) => {
  const sources = [
    parse('src/sim/trace/a.ts', "import { b } from '../world/b.ts';"),
    parse('src/sim/world/c.ts', "import type { D } from '../trace/d.ts';"),
  ];
  t.deepEqual(circlesAmong(sources, subfolderOf), [['src/sim/trace', 'src/sim/world', 'src/sim/trace']]);
});
