import { escapeText } from './escape.ts';
import { SUMMARY_CSS } from './style.ts';

/** The parts of a page that the caller supplies, since this module cannot use files or Node's crypto. */
export interface PageParts {
  /** The bundled JavaScript of the player, which renders the page's data. */
  readonly script: string;
  /** Returns the base64 SHA-256 hash of a text, for the Content Security Policy. */
  readonly hashOf: (text: string) => string;
}

/** The content of an HTML report. The arrays hold lines of already escaped HTML. */
export interface PageDocument {
  readonly title: string;
  /** Extra elements for `<head>`. */
  readonly head: readonly string[];
  /** CSS appended to the shared style sheet. */
  readonly style?: string;
  /** Static content, shown when scripts are disabled and in print. */
  readonly summary: readonly string[];
  /** Data elements for the script to read. If there are none, the script is omitted. */
  readonly data: readonly string[];
}

/**
 * Formats a self-contained HTML document that can be opened from disk. Its Content Security Policy allows
 * only its own inline script and style. The output is deterministic.
 */
export function formatDocument(
  { title, head, style = '', summary, data }: PageDocument,
  { script, hashOf }: PageParts,
): string {
  // A script element ends at the first `</script`, even within a string.
  const escapedScript = script.replaceAll('</', '<\\/');
  const styleSheet = SUMMARY_CSS + style;
  const policy = [
    "default-src 'none'",
    ...(data.length === 0 ? [] : [`script-src 'sha256-${hashOf(escapedScript)}'`]),
    `style-src 'sha256-${hashOf(styleSheet)}'`,
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    // Single quotes need no escaping in a double-quoted attribute.
    `<meta http-equiv="Content-Security-Policy" content="${escapeText(policy).replaceAll('&#39;', "'")}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="color-scheme" content="light dark">',
    ...head,
    `<title>${escapeText(title)}</title>`,
    `<style>${styleSheet}</style>`,
    '</head>',
    '<body>',
    '<div id="app"></div>',
    '<article id="summary" class="summary">',
    ...summary,
    '</article>',
    ...data,
    ...(data.length === 0 ? [] : [`<script>${escapedScript}</script>`]),
    '</body>',
    '</html>',
    '',
  ].join('\n');
}
