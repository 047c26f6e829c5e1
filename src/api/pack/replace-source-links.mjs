/** Runs in an unpacked package. A link to a file that only the repository has becomes text that names the file. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const CODE_OR_LINK = /^```.*?^```|`[^`\n]*`|\[([^[\]]*)\]\(([\w./-]+)(?:#[^\s)]*)?\)/gms;

for (const page of readdirSync('.', { recursive: true }).filter((path) => path.endsWith('.md'))) {
  const text = readFileSync(page, 'utf8').replaceAll(CODE_OR_LINK, (match, label, target) => {
    const path = target && join(dirname(page), target);
    if (!path || existsSync(path)) return match;
    return path.endsWith(`/${label}`) || path === label
      ? `\`${path}\` in the repository`
      : `${label} (\`${path}\` in the repository)`;
  });
  writeFileSync(page, text);
}
