const NOT_ASCII = /[^\0-\x7f]/;

export function utf8Length(text: string): number {
  // Several times faster than the loop.
  if (!NOT_ASCII.test(text)) return text.length;
  // Start with one byte per code unit. Those from U+0080 take a second.
  let bytes = text.length;
  for (let index = 0; index < text.length; index += 1) {
    const codeUnit = text.charCodeAt(index);
    if (codeUnit >= 0x80) bytes += 1;
    // Code units from U+0800 take three bytes, except surrogates: a pair takes four, so two each.
    if (codeUnit >= 0x800 && (codeUnit < 0xd800 || codeUnit > 0xdfff)) bytes += 1;
  }
  return bytes;
}
