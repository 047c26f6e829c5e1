import type { Handlers, NodeContext, Protocol, ProtocolClass } from '../../scenario/protocol.ts';

/** Instantiates a custom protocol, which is a function or a class, for one node. Returns its handlers. */
export function startProtocol(protocol: Protocol | ProtocolClass, node: NodeContext): Handlers {
  return isClass(protocol) ? new protocol(node) : protocol(node);
}

/** Unlike a function, a class has a read-only `prototype` property. */
function isClass(protocol: Protocol | ProtocolClass): protocol is ProtocolClass {
  return Object.getOwnPropertyDescriptor(protocol, 'prototype')?.writable === false;
}
