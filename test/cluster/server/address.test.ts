import type { NetworkInterfaceInfo } from 'node:os';
import test from 'ava';
import { getAdvertisedAddress, getLocalAddress } from '../../../src/cluster/server/address.ts';

const common = { netmask: '', mac: '', cidr: null };
const ipv4 = (address: string, internal = false): NetworkInterfaceInfo => ({
  ...common,
  family: 'IPv4',
  address,
  internal,
});
const ipv6 = (address: string, scopeid: number): NetworkInterfaceInfo => ({
  ...common,
  family: 'IPv6',
  address,
  internal: false,
  scopeid,
});

test('a node that listens on all addresses advertises one that other machines reach', (t) => {
  const lo = [ipv4('127.0.0.1', true)];
  const both = { lo, eth0: [ipv6('fe80::1', 2), ipv6('2001:db8::7', 0), ipv4('192.0.2.7')] };
  t.is(getAdvertisedAddress('0.0.0.0', 5001, both), '192.0.2.7:5001');
  t.is(getAdvertisedAddress('::', 5001, both), '192.0.2.7:5001');
  t.is(getAdvertisedAddress('::', 5001, { lo, eth0: both.eth0.slice(0, 2) }), '[2001:db8::7]:5001');
  t.is(getAdvertisedAddress('0.0.0.0', 5001, { lo }), '127.0.0.1:5001');
  t.is(getAdvertisedAddress('n1.example', 5001, both), 'n1.example:5001');
  t.is(getAdvertisedAddress('::1', 5001, both), '[::1]:5001');
});

test('a process of the same machine reaches such a node by loopback', (t) => {
  t.is(getLocalAddress('0.0.0.0', 5001), '127.0.0.1:5001');
  t.is(getLocalAddress('::', 5001), '[::1]:5001');
  t.is(getLocalAddress('192.0.2.7', 5001), '192.0.2.7:5001');
});
