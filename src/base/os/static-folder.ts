import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { dirname, extname, join, normalize, sep } from 'node:path';
import { attempt } from '../lib/attempt.ts';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.json': 'application/json',
  '.woff2': 'font/woff2',
};

/** Lets the page load resources from its own origin only. */
const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  ...['script-src', 'worker-src', 'style-src', 'font-src', 'img-src', 'connect-src'].map(
    (directive) => `${directive} 'self'`,
  ),
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');

/**
 * Serves a static file of the dashboard from `folder`. A URL that ends with a slash maps to `index.html`.
 * @returns false, without responding, if there is no such file or the method is neither GET nor HEAD
 */
export async function serveFile(
  folder: string,
  request: Pick<IncomingMessage, 'method' | 'url'>,
  response: ServerResponse,
): Promise<boolean> {
  if (request.method !== 'GET' && request.method !== 'HEAD') return false;
  const path = resolvePath(folder, request.url ?? '/');
  const contentType = path === undefined ? undefined : CONTENT_TYPES[extname(path)];
  if (path === undefined || contentType === undefined) return false;
  const content = await readFile(path).catch(() => undefined);
  if (content === undefined) return false;
  response.writeHead(200, {
    'content-type': contentType,
    'content-length': content.length,
    'content-security-policy': CONTENT_SECURITY_POLICY,
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    // An asset has a content hash in its name, so it can be cached forever.
    'cache-control': dirname(path) === join(folder, 'assets') ? 'max-age=31536000, immutable' : 'no-cache',
  });
  response.end(request.method === 'HEAD' ? undefined : content);
  return true;
}

/** Maps a URL to a file path. Returns undefined if the URL is malformed or points outside the folder. */
function resolvePath(folder: string, url: string): string | undefined {
  return attempt(() => {
    // The base is a dummy: `URL` needs one to parse a path.
    const { pathname } = new URL(url, 'http://localhost');
    const decoded = decodeURIComponent(pathname.endsWith('/') ? `${pathname}index.html` : pathname);
    const path = normalize(join(folder, decoded));
    return path.startsWith(folder + sep) && !path.includes('\0') ? path : undefined;
  });
}
