import type { Handlers, NodeContext, Protocol, ProtocolClass } from '../../scenario/protocol.ts';

/** Starts one node of a custom protocol, which is a function or a class. */
export function startProtocol(protocol: Protocol | ProtocolClass, node: NodeContext): Handlers {
  return isClass(protocol) ? new protocol(node) : protocol(node);
}

/**
 * The property `prototype` is writable for functions but not for classes. This also works for classes of other
 * realms.
 */
function isClass(protocol: Protocol | ProtocolClass): protocol is ProtocolClass {
  return Object.getOwnPropertyDescriptor(protocol, 'prototype')?.writable === false;
}
