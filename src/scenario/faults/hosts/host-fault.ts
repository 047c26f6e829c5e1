import type { HostControls } from '../../../sim/acts/host-controls.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import type { FieldKit, FieldValues } from '../../fields/field-kit.ts';
import type { AnyHosts } from '../../fields/hosts.ts';
import type { FieldSchemas } from '../../fields/schema-builders.ts';

/** Any member of a union that is discriminated by `kind`. */
export interface Tagged {
  readonly kind: string;
}

/**
 * Defines a fault that affects hosts, such as a crash or a slow disk: its syntax in scenario files, its
 * effect, and how tools describe and shrink it. All definitions are listed in `HOST_FAULTS`.
 *
 * An "entry" is an item of a file's `faults` list. `Action` is what happens to a host when the fault starts,
 * and `End` is what happens when it ends.
 */
export interface HostFault<Fields extends FieldSchemas, Action extends Tagged, End extends Tagged = never> {
  readonly kind: Action['kind'];
  /** A one-line description for `help scenario`. */
  readonly helpText: string;
  /** Builds the schemas of the entry's own fields, in addition to `at` and `until`. */
  readonly fields: (kit: FieldKit) => Fields;
  /** Returns the hosts that an entry targets. */
  readonly getHosts: (entry: FieldValues<Fields>) => AnyHosts;
  /** Returns the action that starts the fault. */
  readonly createAction: (entry: FieldValues<Fields>) => Action;
  /** Converts an action back to an entry. `hosts` is already in file syntax. */
  readonly formatEntry: (action: Action, hosts: unknown) => Readonly<Record<string, unknown>>;
  /** Applies the action to one host, simulated or real. */
  readonly apply: <Host, Result>(controls: HostControls<Host, Result>, host: Host, action: Action) => Result;
  /** Returns the action that ends the fault at `until`. Absent for instantaneous faults. */
  readonly endAction?: (entry?: FieldValues<Fields>) => End;
  /** Set if the fault also applies to crashed hosts. */
  readonly affectsDownHosts?: true;
  /** Set if the entry breaks nothing. Other entries must not be scheduled after the scenario's `heal`. */
  readonly isAllowedAfterHeal?: true;
  /** Returns the fields that identify the action's event in a trace, if they differ from the action's own. */
  readonly traceEventFields?: (action: Action) => Readonly<Record<string, unknown>>;
  /** Describes the new state of the host, clock or disk as a phrase without a verb, such as `5 ticks ahead`. */
  readonly describe?: (action: Action, wording: Wording) => string | undefined;
  /** Lets the shrinker weaken the action. Returns undefined if it has no weaker variants. */
  readonly severity?: (action: Action) => Severity<Action> | undefined;
  /** Buttons that trigger this fault in the dashboard's interactive player. */
  readonly playerButtons?: readonly PlayerButton<NoInfer<Action>>[];
  /** Returns the reason why the action cannot be applied to real processes, or undefined if it can. */
  readonly whyUnsupportedOnRealHosts?: (action: Action) => string | undefined;
}

/** The strength of a fault, from 1 up, which the shrinker tries to lower. */
export interface Severity<Fault> {
  readonly current: number;
  /** Returns the same fault with a lower strength. */
  readonly reduceTo: (level: number) => Fault;
}

export interface PlayerButton<Action> {
  readonly label: string;
  /** A phrase to follow the host's name, such as `crashes`. */
  readonly effect: string;
  readonly action: Action;
}

/** Identity function that infers the types of the callbacks from `fields`. */
export function defineHostFault<
  Fields extends FieldSchemas,
  Action extends Tagged,
  End extends Tagged = never,
>(fault: HostFault<Fields, Action, End>): HostFault<Fields, Action, End> {
  return fault;
}
