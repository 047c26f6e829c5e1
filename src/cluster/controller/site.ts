import { serveFile } from '../../base/os/static-folder.ts';
import type { Exchange } from '../server/rest/route-table.ts';

/** Matches the dashboard's pages and assets: `/live.html`, `/index.html`, `/assets/live-3f2a.js`. */
const SITE_PATH = /^\/((live|index)\.html|check-browser\.js|served-run\.json|assets\/[\w.-]+)$/;

const NOT_BUILT_PAGE = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Orrery</title>
<p>The page of this cluster is not built: run <code>make site</code>, and load this again.</p></html>
`;

/**
 * Serves the dashboard's static files from `folder`. No token is required, since they contain no data.
 * @returns whether the request was handled. A request for `/` is handled only if it accepts HTML.
 */
export async function serveSite(
  folder: string,
  { request, response, method, path }: Exchange,
): Promise<boolean> {
  if (method !== 'GET' && method !== 'HEAD') return false;
  const isHome = path === '/' && request.headers.accept?.includes('text/html') === true;
  if (!isHome && !SITE_PATH.test(path)) return false;
  if (await serveFile(folder, { method, url: isHome ? '/live.html' : path }, response)) return true;
  if (!isHome) return false;
  // The home page is missing, so the dashboard was not built.
  response.writeHead(503, {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': "default-src 'none'",
  });
  response.end(NOT_BUILT_PAGE);
  return true;
}
