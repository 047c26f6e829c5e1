import test from 'ava';
import { temporaryFolder } from '../cli/application.ts';
import { declarePages } from './declare-pages.ts';
import { followPage } from './follow-page.ts';
import { Reader } from './reader.ts';

declarePages('others');

test('an output that a page shows wrongly, or a script that ends otherwise, is found when planted', async (t) => {
  const reader = new Reader(temporaryFolder(t));
  const page = (script: string, output: string) =>
    `\`\`\`sh\n${script}\n\`\`\`\n\n\`\`\`\n${output}\n\`\`\`\n`;
  const follow = (text: string) => followPage(text, reader);
  t.is(await follow(page('echo 1; echo 2; echo 3', '7\n…\n8')), page('echo 1; echo 2; echo 3', '1\n…\n3'));
  const excerpts = page('seq 5', '1\n…\n3\n…');
  t.is(await follow(excerpts), excerpts);
  t.is(await follow(page('seq 3', '…\n3\n…\n2')), page('seq 3', '1\n2\n3'));
  const measured = page('echo took 3 ms', 'took 12 ms').replace('\n\n', '\n\n<!-- numbers differ -->\n');
  t.is(await follow(measured), measured);
  await t.throwsAsync(follow(page('exit 3', '')), { message: /^line 1: status 3 where the page has 0/ });
});
