/** The name server of each host, for programs that ask DNS. Source: RFC 1035, 4.1. A character is a byte. */

const HEADER_BYTES = 12;
const MAX_LABEL_BYTES = 63;
const TYPE_A = '\0\x01';
/** A response with authority, from a server that offers recursion. */
const FLAGS = 0x8580;
const NAME_ERROR = 3;
/** A pointer to the name in the question, type A, class IN, no caching, and the length of an address. */
const RECORD_START = '\xc0\x0c\0\x01\0\x01\0\0\0\0\0\x04';
/** As many records as fit into 512 bytes with the longest question. */
const MAX_RECORDS = 15;

/** Returns the response to a query, or undefined if the datagram is none. */
export function answerQuery(query: string, lookUp: (name: string) => readonly string[]): string | undefined {
  const labels: string[] = [];
  let offset = HEADER_BYTES;
  for (let length = query.charCodeAt(offset); length !== 0; length = query.charCodeAt(offset)) {
    if (!(length <= MAX_LABEL_BYTES)) return undefined;
    labels.push(query.slice(offset + 1, offset + 1 + length));
    offset += 1 + length;
  }
  // The empty label, the type and the class.
  const questionEnd = offset + 5;
  if (query.length < questionEnd) return undefined;
  const name = labels.join('.');
  // All hosts are in /etc/hosts, so a reverse lookup that gets here is for an unknown address.
  const addresses = name.endsWith('.arpa') ? [] : lookUp(name);
  const records = (query.startsWith(TYPE_A, offset + 1) ? addresses.slice(0, MAX_RECORDS) : []).map(
    (address) => RECORD_START + String.fromCharCode(...address.split('.').map(Number)),
  );
  const header = [FLAGS | (addresses.length === 0 ? NAME_ERROR : 0), 1, records.length, 0, 0];
  const headerBytes = header.map((word) => String.fromCharCode(word >> 8, word & 0xff));
  return [query.slice(0, 2), ...headerBytes, query.slice(HEADER_BYTES, questionEnd), ...records].join('');
}
