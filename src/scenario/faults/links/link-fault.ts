/** The interfaces that network fault definitions implement, and functions that those definitions share. */
import { formatPercent, type Ratio } from '../../../base/lib/ratio.ts';
import type { LatencyShape } from '../../../sim/acts/latency-shape.ts';
import type { LinkFault, LinkSet, ShareFault } from '../../../sim/acts/link-fault.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import type { FieldKit, FieldValues } from '../../fields/field-kit.ts';
import type { FixedHosts } from '../../fields/hosts.ts';
import type { FieldSchemas } from '../../fields/schema-builders.ts';
import type { ReportError } from '../../fields/with-check.ts';
import type { Severity } from '../severity.ts';

/**
 * How a network fault translates to a TCP connection between real processes, in torture runs. TCP still
 * delivers every byte once and in order.
 */
export interface TcpEffect {
  /** No data passes. */
  readonly isCut?: true;
  readonly latency?: LatencyShape;
  /** The fraction of packets that must be retransmitted. */
  readonly lost?: Ratio;
  readonly bytesPerTick?: number;
}

/** Defines how tools describe and shrink one kind of network fault. `sim/world/network/fault-rules.ts` has its effect. */
export interface LinkFaultDefinition<Fault extends LinkFault> {
  readonly kind: Fault['kind'];
  /** Converts the fault back to an entry of a scenario file. `links` holds its `from` and `to` in file syntax. */
  readonly formatEntry: (fault: Fault, links: object) => Readonly<Record<string, unknown>>;
  /** Describes the fault as a phrase without a verb, such as `5% of packets lost everywhere`. */
  readonly describe: (fault: Fault, wording: Wording) => string;
  /**
   * Tells the checkers of failure detectors whether the fault can get a healthy node declared dead.
   * @param suspectAfterTicks ticks of silence before a node is suspected
   */
  readonly canDelayHeartbeats: (fault: Fault, suspectAfterTicks: number) => boolean;
  /** Lets the shrinker weaken the fault. Returns undefined if it has no weaker variants. */
  readonly severity?: (fault: Fault) => Severity<Fault> | undefined;
  /** The fault's effect on real connections, or a string that explains why it cannot be applied to them. */
  readonly tcpEffect: ((fault: Fault) => TcpEffect) | string;
}

/** A network fault that corresponds to exactly one entry in a scenario file's `faults` list. */
export interface SimpleLinkFault<Fields extends FieldSchemas, Fault extends LinkFault>
  extends LinkFaultDefinition<Fault> {
  /** A one-line description for `help scenario`. */
  readonly helpText: string;
  /** Builds the schemas of the entry's own fields, in addition to `at` and `until`. */
  readonly fields: (kit: FieldKit) => Fields;
  /** Validates constraints that involve several fields. */
  readonly check?: (entry: { readonly at: number } & FieldValues<Fields>, reportError: ReportError) => void;
  /** Builds the fault from an entry. `chooseLinks` resolves the fields `from` and `to` to host numbers. */
  readonly createFault: (entry: FieldValues<Fields>, chooseLinks: (sides: LinkFields) => LinkSet) => Fault;
}

/** A set of links as written in a scenario file. An omitted side means all hosts. */
export interface LinkFields {
  readonly from?: FixedHosts;
  readonly to?: FixedHosts;
}

/** Identity function that infers the types of the callbacks from `fields`. */
export function defineLinkFault<Fields extends FieldSchemas, Kind extends LinkFault['kind']>(
  fault: { readonly kind: Kind } & SimpleLinkFault<Fields, Extract<LinkFault, { kind: Kind }>>,
): typeof fault {
  return fault;
}

/** Implements `describe` for such a fault. `effect` says what happens to the packets, for example `lost`. */
export function describeShare(fault: ShareFault, effect: string, wording: Wording): string {
  return `${formatPercent(fault.ratio)} of packets ${effect} ${formatLinks(fault.links, wording)}`;
}

/** Implements `severity` for such a fault: weakens it by lowering the numerator of its ratio. */
export function shareSeverity<Fault extends ShareFault>(fault: Fault): Severity<Fault> {
  const { numerator: current, denominator } = fault.ratio;
  return { current, reduceTo: (numerator) => ({ ...fault, ratio: { numerator, denominator } }) };
}

/** Formats a set of links: `from n1 to n2 and n3`, or `everywhere` for all links. */
export function formatLinks({ from, to }: LinkSet, wording: Wording): string {
  if (from === undefined && to === undefined) return 'everywhere';
  const parts: string[] = [];
  if (from !== undefined) parts.push(`from ${wording.names(from)}`);
  if (to !== undefined) parts.push(`to ${wording.names(to)}`);
  return parts.join(' ');
}
