import { join } from 'node:path';
import test from 'ava';
import { moveCommand, resolveWords, splitCommand } from '../../../src/systems/process/command-words.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

test('a command is split as a shell does', (t) => {
  t.deepEqual(splitCommand(`./a "b c" 'd "e"' f\\ g --h="i"`), ['./a', 'b c', 'd "e"', 'f g', '--h=i']);
  for (const wrong of ['', '  ', '"a', "a 'b"]) t.throws(() => splitCommand(wrong), { name: 'ProgramError' });
});

test('words that name files are paths, wherever the program runs; others stay', (t) => {
  const words = ['node', 'package.json', '--flag', 'nothing.txt'];
  t.deepEqual(resolveWords(words, repositoryRoot), [
    'node',
    join(repositoryRoot, 'package.json'),
    '--flag',
    'nothing.txt',
  ]);
  t.deepEqual(resolveWords(['./bin/node'], '/here'), ['/here/bin/node']);
});

test('a command is moved with its testcase', (t) => {
  const there = join(repositoryRoot, 'testcases');
  t.is(moveCommand('node ./package.json x', repositoryRoot, there), 'node ../package.json x');
  t.is(moveCommand('node ../package.json x', there, repositoryRoot), 'node ./package.json x');
});
