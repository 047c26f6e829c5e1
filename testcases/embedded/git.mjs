// A command-line tool under test: git. A value is a blob, and its key is a tag that points to the blob.
import { execFileSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { serve } from './serve.mjs';

const git = (args, input) => execFileSync('git', ['--git-dir=repo', ...args], { input, encoding: 'utf8', stdio: 'pipe' }).trim();

// After a crash, git asks its user to remove the lock files.
for (const path of readdirSync('repo', { recursive: true })) if (path.endsWith('.lock')) rmSync(`repo/${path}`);

serve({
  put(key, value) {
    const blob = git(['hash-object', '-w', '--stdin'], value);
    git(['update-ref', `refs/tags/${key}`, blob]);
  },
  read: (key) => git(['for-each-ref', '--format=%(raw)', `refs/tags/${key}`]) || undefined,
});
