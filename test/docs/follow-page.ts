import { type Block, blocksIn } from './markdown.ts';
import type { Reader } from './reader.ts';

/** Stands for any lines of an output that a page leaves out. */
const LEFT_OUT = '…';

/**
 * Follows a page from top to bottom: writes each block that begins with the name of a file in a comment, applies each diff,
 * runs each shell block, and puts what it printed into the block without a language behind it.
 * A comment right above a block may say `not run: <reason>`, `ends with status 1`, `goes on` (until the page is over), or, of an
 * output, `numbers differ`.
 * @returns the page as it should be
 * @throws where a script ends otherwise than the page says
 */
export async function followPage(page: string, reader: Reader): Promise<string> {
  let made = '';
  let done = 0;
  let printed: string | undefined;
  const blocks = blocksIn(page);
  for (const [nth, block] of blocks.entries()) {
    if (block.language === 'sh') {
      printed = await runBlock(block, blocks[nth + 1], reader);
      continue;
    }
    if (block.language === 'diff')
      await runBlock({ ...block, text: `patch -p0 <<'END'\n${block.text}END\n` }, undefined, reader);
    const name = fileOf(block);
    if (name !== undefined) reader.write(name, block.text);
    if (block.language !== '' || printed === undefined) continue;
    made += page.slice(done, block.start) + asShown(block, printed);
    done = block.start + block.text.length;
    printed = undefined;
  }
  return made + page.slice(done);
}

/** Whether a page starts what goes on, such as a cluster. */
export function needsPorts(page: string): boolean {
  return blocksIn(page).some(({ remark }) => remark === 'goes on');
}

/** The name in the comment with which a block begins; undefined where it is a part of a file. */
export function fileOf({ text }: Block): string | undefined {
  return /^(?:\/\/|#) ([\w./-]+\.\w+)\n/.exec(text)?.[1];
}

async function runBlock(block: Block, next: Block | undefined, reader: Reader): Promise<string | undefined> {
  const { text, remark, line } = block;
  if (remark.startsWith('not run: ')) return undefined;
  const wanted = Number(/^ends with status (\d+)$/.exec(remark)?.[1] ?? 0);
  const enough = remark === 'goes on' ? next?.text.trimEnd().split('\n').at(-1) : undefined;
  const ended = await reader.run(text, enough);
  if (ended.status === wanted) return ended.text;
  throw new Error(
    `line ${line}: status ${ended.status} where the page has ${wanted}:\n${text}\n${ended.text}`,
  );
}

function asShown({ text: shown, remark }: Block, printed: string): string {
  const whole = `${printed.trimEnd()}\n`;
  if (remark === 'numbers differ' && withoutNumbers(shown) === withoutNumbers(shorten(whole, shown)))
    return shown;
  return shorten(whole, shown);
}

/** Leaves out as many lines as the page does. */
function shorten(printed: string, shown: string): string {
  const lines = shown.split('\n');
  const at = lines.indexOf(LEFT_OUT);
  if (at === -1) return printed;
  if (at !== lines.lastIndexOf(LEFT_OUT)) return hasExcerpts(printed, lines) ? shown : printed;
  const all = printed.split('\n');
  return [...all.slice(0, at), LEFT_OUT, ...all.slice(all.length - (lines.length - at - 1))].join('\n');
}

/** Whether the output consists of these lines, with any lines in place of each `…`. */
function hasExcerpts(printed: string, lines: readonly string[]): boolean {
  const patterns = lines
    .slice(0, -1)
    .map((line) => (line === LEFT_OUT ? '(?:.*\\n)*' : `${line.replace(/[^\w ]/g, '\\$&')}\\n`));
  return new RegExp(`^${patterns.join('')}$`).test(printed);
}

/** Without digests, times and the like, but with addresses; columns are as wide as their numbers. */
function withoutNumbers(text: string): string {
  return text
    .replace(/(\d+\.){3}\d+:\d+|\b[0-9a-f]{16}\b|\d+(\.\d+)?/g, (found, isAddress) =>
      isAddress ? found : '0',
    )
    .replace(/ +/g, ' ');
}
