/**
 * Turns each link to a file that the package lacks into text that names the file. It changes the pages in place, so it
 * runs only in a temporary copy: that of `pack.sh`, or the clone from which npm installs.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const CODE_OR_LINK = /^```.*?^```|`[^`\n]*`|\[([^[\]]*)\]\(([\w./-]+)(?:#[^\s)]*)?\)/gms;

// npm always packs the first three.
const packed = [
  'README.md',
  'LICENSE',
  'package.json',
  ...JSON.parse(readFileSync('package.json', 'utf8')).files,
];
const isPacked = (path) => packed.some((entry) => `${path}/`.startsWith(`${entry}/`));

for (const page of readdirSync('.', { recursive: true }).filter(
  (path) => path.endsWith('.md') && isPacked(path),
)) {
  const text = readFileSync(page, 'utf8').replaceAll(CODE_OR_LINK, (match, label, target) => {
    const path = target && join(dirname(page), target);
    if (!path || isPacked(path)) return match;
    return path.endsWith(`/${label}`) || path === label
      ? `\`${path}\` in the repository`
      : `${label} (\`${path}\` in the repository)`;
  });
  writeFileSync(page, text);
}
