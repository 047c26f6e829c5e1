import type { Handlers, NodeContext, Protocol, ProtocolClass } from '../../scenario/protocol.ts';

/**
 * Instantiates a custom protocol for one node and returns its handlers. The protocol can be a function or a
 * class.
 */
export function startProtocol(protocol: Protocol | ProtocolClass, node: NodeContext): Handlers {
  return isClass(protocol) ? new protocol(node) : protocol(node);
}

/** Unlike a function, a class has a read-only `prototype` property. */
function isClass(protocol: Protocol | ProtocolClass): protocol is ProtocolClass {
  return Object.getOwnPropertyDescriptor(protocol, 'prototype')?.writable === false;
}
