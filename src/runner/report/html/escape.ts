import { escapeDirection } from '../../../base/lib/terminal-codes.ts';

/** Escapes text for use in the content or a quoted attribute of an HTML or SVG element. */
export function escapeText(text: string): string {
  return escapeDirection(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;');
}

/** Serializes a value as JSON for a `<script>` element, which it can neither close nor open a comment in. */
export function escapeJson(value: unknown): string {
  return JSON.stringify(value)
    .replaceAll('<', '\\u003c')
    .replaceAll('>', '\\u003e')
    .replaceAll('&', '\\u0026')
    .replaceAll("'", '\\u0027')
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029');
}
