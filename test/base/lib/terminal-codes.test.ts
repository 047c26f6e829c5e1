import test from 'ava';
import { removeTerminalCodes } from '../../../src/base/lib/terminal-codes.ts';

test('colours, titles and links are removed from a text, and nothing else', (t) => {
  const link = '\u001b]8;;https://example.org\u001b\\n1\u001b]8;;\u001b\\';
  t.is(
    removeTerminalCodes(`\u001b]0;log\u0007\u001b[38;5;12m[1]\u001b[0m \u001b(B${link} [2m\u001b[K`),
    '[1] n1 [2m',
  );
  t.is(removeTerminalCodes('a \u001b'), 'a \u001b');
});
