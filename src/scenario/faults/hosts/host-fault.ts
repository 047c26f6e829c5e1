import type { ActionOf, HostAction } from '../../../sim/acts/host-action.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import type { FieldKit, FieldValues } from '../../fields/field-kit.ts';
import type { AnyHosts } from '../../fields/hosts.ts';
import type { FieldSchemas } from '../../fields/schema-builders.ts';
import type { Severity } from '../severity.ts';

/**
 * Defines a fault that affects hosts, such as a crash or a slow disk: its entry in a file's `faults` list, and how
 * tools describe and shrink it. `HOST_FAULTS` lists all definitions, and `sim/acts/host-action.ts` has their effects.
 */
export interface HostFault<Fields extends FieldSchemas, Kind extends HostAction['kind']> {
  readonly kind: Kind;
  /** A one-line description for `help scenario`. */
  readonly helpText: string;
  /** Builds the schemas of the entry's own fields, in addition to `at` and `until`. */
  readonly fields: (kit: FieldKit) => Fields;
  /** Returns the hosts that an entry targets. */
  readonly getHosts: (entry: FieldValues<Fields>) => AnyHosts;
  /** Returns the action that starts the fault. */
  readonly createAction: (entry: FieldValues<Fields>) => ActionOf<Kind>;
  /** Converts an action back to an entry. `hosts` is already in file syntax. */
  readonly formatEntry: (action: ActionOf<Kind>, hosts: unknown) => Readonly<Record<string, unknown>>;
  /** Returns the action that ends the fault at `until`, if the entry has a say in it. By default from `END_ACTIONS`. */
  readonly createEndAction?: (entry: FieldValues<Fields>) => HostAction;
  /** Set if the entry breaks nothing. Other entries must not be scheduled after the scenario's `heal`. */
  readonly isAllowedAfterHeal?: true;
  /** Returns the fields that identify the action's event in a trace, if they differ from the action's own. */
  readonly traceEventFields?: (action: ActionOf<Kind>) => Readonly<Record<string, unknown>>;
  /** Describes the new state of the host, clock or disk as a phrase without a verb, such as `5 ticks ahead`. */
  readonly describe?: (action: ActionOf<Kind>, wording: Wording) => string | undefined;
  /** Lets the shrinker weaken the action. Returns undefined if it has no weaker variants. */
  readonly severity?: (action: ActionOf<Kind>) => Severity<ActionOf<Kind>> | undefined;
  /** Buttons that trigger this fault in the dashboard's interactive player. */
  readonly playerButtons?: readonly PlayerButton<ActionOf<Kind>>[];
  /** Returns the reason why the action cannot be applied to real processes, or undefined if it can. */
  readonly whyUnsupportedOnRealHosts?: (action: ActionOf<Kind>) => string | undefined;
}

export interface PlayerButton<Action> {
  readonly label: string;
  /** A phrase to follow the host's name, such as `crashes`. */
  readonly effect: string;
  readonly action: Action;
}

/** Identity function that infers the types of the callbacks from `fields`. */
export function defineHostFault<Fields extends FieldSchemas, Kind extends HostAction['kind']>(
  fault: HostFault<Fields, Kind>,
): HostFault<Fields, Kind> {
  return fault;
}
