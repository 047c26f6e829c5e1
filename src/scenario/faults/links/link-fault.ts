/** The interface that each file of a link fault implements, and what those with a share of packets have in common. */
import type { Ratio } from '../../../lib/ratio.ts';
import { formatPercent } from '../../../lib/ratio.ts';
import type { FieldKit, FieldValues } from '../../file/field-kit.ts';
import type { FixedHosts } from '../../file/hosts.ts';
import type { FieldSchemas } from '../../file/schema-builders.ts';
import type { ReportMistake } from '../../file/with-check.ts';
import type { HostNames } from '../format-fault.ts';
import { formatLinks } from '../format-fault.ts';
import type { Severity, Tagged } from '../hosts/host-fault.ts';
import type { LatencyShape } from './latency-shape.ts';
import type { LinkDraws, LinkSet, PacketRule, RuleStage } from './link-rule.ts';

/**
 * The effect on the byte stream between two real processes. TCP still delivers everything, once and in order.
 */
export interface StreamFault {
  /** No data passes. */
  readonly isCut?: true;
  readonly latency?: LatencyShape;
  /** This share of the packets has to be resent. */
  readonly lost?: Ratio;
  readonly packetsPerTick?: number;
}

/** The definition of one fault of links, which lasts from its installation to its removal. */
export interface LinkFaultDefinition<Fault extends Tagged> {
  readonly kind: Fault['kind'];
  /** Its position among the active rules. */
  readonly stage: (fault: Fault) => RuleStage;
  /** Decides about packets, if there are `links` only about those on them. */
  readonly createRule: (fault: Fault, draws: LinkDraws) => PacketRule;
  /** Formats the fault as the fields of a file. @param links its `links`, as `from` and `to` */
  readonly formatEntry: (fault: Fault, links: object) => Readonly<Record<string, unknown>>;
  /** Describes the fault without a verb, to follow `from now on` and `no longer`. */
  readonly describe: (fault: Fault, names: HostNames) => string;
  /**
   * Whether it may hold back the heartbeats of a node, so that others remove it.
   * @param suspectAfterTicks ticks of silence before a node is suspected
   */
  readonly canDelayHeartbeats: (fault: Fault, suspectAfterTicks: number) => boolean;
  /** For shrinking; undefined if there is no less severe variant. */
  readonly severity?: (fault: Fault) => Severity<Fault> | undefined;
  /** Its effect on real processes, or why it is impossible for them. */
  readonly streamFault: ((fault: Fault) => StreamFault) | string;
}

/** A fault of links that a file describes directly. */
export interface SimpleLinkFault<Fields extends FieldSchemas, Fault extends Tagged>
  extends LinkFaultDefinition<Fault> {
  /** One line for `help scenario`. */
  readonly meaning: string;
  /** Its own fields, besides those for its time. */
  readonly fields: (kit: FieldKit) => Fields;
  /** Checks the fields against each other, and against its start. */
  readonly check?: (
    entry: { readonly at: number } & FieldValues<Fields>,
    reportMistake: ReportMistake,
  ) => void;
  /** @param chooseLinks converts the fields `from` and `to` to links */
  readonly createFault: (entry: FieldValues<Fields>, chooseLinks: (sides: LinkFields) => LinkSet) => Fault;
}

/** Links as in a file. */
export interface LinkFields {
  readonly from?: FixedHosts;
  readonly to?: FixedHosts;
}

/** Returns the fault unchanged, with types inferred from `fields`. */
export function linkFault<Fields extends FieldSchemas, Fault extends Tagged>(
  fault: SimpleLinkFault<Fields, Fault>,
): SimpleLinkFault<Fields, Fault> {
  return fault;
}

/** A fault that affects a share of all packets on some links. */
interface ShareFault {
  readonly links: LinkSet;
  readonly ratio: Ratio;
}

/** @param effect past participle that says what happens to these packets, such as `lost` */
export function describeShare({ links, ratio }: ShareFault, effect: string, names: HostNames): string {
  return `${formatPercent(ratio)} of packets ${effect} ${formatLinks(links, names)}`;
}

/** For shrinking: the fault becomes weaker with a smaller share of packets. */
export function shareSeverity<Fault extends ShareFault>(fault: Fault): Severity<Fault> {
  const { numerator, denominator } = fault.ratio;
  return { current: numerator, reduceTo: (to) => ({ ...fault, ratio: { numerator: to, denominator } }) };
}
