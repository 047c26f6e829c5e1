/** Maximum size of the text in a link, well above any handwritten testcase. */
const MAX_BYTES = 1_000_000;

/** Compresses a text for a URL: deflate, then base64url. */
export async function compressText(text: string): Promise<string> {
  const bytes = await readBytes(
    new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw')),
    Number.POSITIVE_INFINITY,
  );
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/**
 * Reverses `compressText`.
 * @param max size limit in bytes, since a short link could decompress to gigabytes
 * @throws Error if the text is damaged or larger
 */
export async function decompressText(compressed: string, max = MAX_BYTES): Promise<string> {
  const binary = atob(compressed.replaceAll('-', '+').replaceAll('_', '/'));
  const compressedBytes = new Uint8Array(binary.length);
  for (let at = 0; at < compressedBytes.length; at += 1) compressedBytes[at] = binary.charCodeAt(at);
  const bytes = await readBytes(
    new Blob([compressedBytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')),
    max,
  );
  return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
}

async function readBytes(stream: ReadableStream<Uint8Array>, max: number): Promise<Uint8Array> {
  const reader = stream.getReader();
  const pieces: Uint8Array[] = [];
  let length = 0;
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    pieces.push(piece.value);
    length += piece.value.length;
    if (length <= max) continue;
    await reader.cancel();
    throw new Error(`decompresses to more than ${max} bytes`);
  }
  const whole = new Uint8Array(length);
  let offset = 0;
  for (const piece of pieces) {
    whole.set(piece, offset);
    offset += piece.length;
  }
  return whole;
}
