import { uint } from '../../base/codec/basic.ts';
import { list, omittedFromJson, optional } from '../../base/codec/compound.ts';
import { object } from '../../base/codec/object.ts';
import { node } from '../../sim/trace/fields/ids.ts';
import type { NodeIncarnation } from '../node/core/incarnation.ts';

/** The incarnation (boot) of each node that a request is meant for. Left out of the JSON trace. */
export const targetIncarnations = optional(
  omittedFromJson(list(object<NodeIncarnation>({ node, incarnation: uint }))),
);
