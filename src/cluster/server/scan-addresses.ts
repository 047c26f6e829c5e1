import * as v from 'valibot';

const MAX_PORT = 65_535;
/** Of one host, and of several hosts together. */
const MAX_SCANNED_PORTS = 1_024;
const MAX_SCANNED_ADDRESSES = 256;

/** Captures the hosts, the first port and the last one. */
const PART = /^(\[[0-9a-f:]+\]|[^\s:/]+(?:\/\d{1,2})?):(\d{1,5})(?:-(\d{1,5}))?$/i;
/** Captures the first address, and the last one (or its last byte) or the length of the network's prefix. */
const HOST_RANGE = /^(\d+\.\d+\.\d+\.\d+)(?:-((?:\d+\.\d+\.\d+\.)?\d+)|\/(\d+))$/;

/** Setting type for the addresses to search for nodes. It parses to one `host:port` for each. */
export const SCAN_TYPE = {
  allowed: `host:first-last, up to ${MAX_SCANNED_PORTS} ports; or up to ${MAX_SCANNED_ADDRESSES} addresses of several hosts, such as a:5001,b:5001 or 10.0.0.1-9:5001 or 10.0.0.0/24:5001`,
  schema: v.pipe(v.string(), v.transform(expandScanList), v.array(v.string()), v.minLength(1)),
};

/** Returns no address if any part is invalid or there are too many. */
function expandScanList(list: string): string[] {
  const addresses = new Set<string>();
  const allHosts = new Set<string>();
  for (const part of list.split(',')) {
    const [, hostsText = '', first, last = first] = PART.exec(part.trim()) ?? [];
    const hosts = expandHosts(hostsText);
    const ports = Number(last) > MAX_PORT ? [] : listRange(Number(first), Number(last), MAX_SCANNED_PORTS);
    if (hosts.length === 0 || ports.length === 0) return [];
    for (const host of hosts) {
      allHosts.add(host);
      for (const port of ports) addresses.add(`${host}:${port}`);
      if (addresses.size > (allHosts.size === 1 ? MAX_SCANNED_PORTS : MAX_SCANNED_ADDRESSES)) return [];
    }
  }
  return [...addresses];
}

function expandHosts(text: string): readonly string[] {
  const [, firstText, lastText, prefixText] = HOST_RANGE.exec(text) ?? [];
  if (firstText === undefined) return text === '' || text.includes('/') ? [] : [text];
  let first = parseIpv4(firstText);
  let last: number;
  if (lastText !== undefined)
    last = parseIpv4(lastText.includes('.') ? lastText : firstText.replace(/\d+$/, lastText));
  else {
    const size = 2 ** (32 - Number(prefixText));
    if (size < 1) return [];
    // The first and last address of a network belong to no host, except in /31 and /32 (RFC 3021).
    const unusedCount = size > 2 ? 1 : 0;
    first = first - (first % size) + unusedCount;
    last = first + size - 1 - 2 * unusedCount;
  }
  return listRange(first, last, MAX_SCANNED_ADDRESSES).map(formatIpv4);
}

/** Empty if the range is empty, too long or has NaN. */
function listRange(first: number, last: number, maxLength: number): readonly number[] {
  const length = last - first + 1;
  return length >= 1 && length <= maxLength ? Array.from({ length }, (_, index) => first + index) : [];
}

/** NaN if a byte is above 255. */
function parseIpv4(text: string): number {
  return text
    .split('.')
    .reduce((address, byte) => (Number(byte) > 255 ? Number.NaN : 256 * address + Number(byte)), 0);
}

function formatIpv4(address: number): string {
  return [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join('.');
}
