export function cut(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength).replace(/[\ud800-\udbff]$/, '')}…`;
}

/** Whether decoded bytes have no control characters but white space. */
export function isText(text: string): boolean {
  return !/[^\t\n\r\x20-\x7e\xa0-\uffff]/.test(text);
}
