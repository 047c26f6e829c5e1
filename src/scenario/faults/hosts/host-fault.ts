import type { FieldKit, FieldValues } from '../../file/field-kit.ts';
import type { AnyHosts } from '../../file/hosts.ts';
import type { FieldSchemas } from '../../file/schema-builders.ts';
import type { HostControls } from './host-controls.ts';

/** A variant of a union. */
export interface Tagged {
  readonly kind: string;
}

/** The definition of one fault of hosts. `Action` is the act on some of them, without its time and the hosts. */
export interface HostFault<Fields extends FieldSchemas, Action extends Tagged, End extends Tagged = never> {
  readonly kind: Action['kind'];
  /** One line for `help scenario`. */
  readonly meaning: string;
  /** Its own fields, besides those for its time. */
  readonly fields: (kit: FieldKit) => Fields;
  /** The hosts that an entry names. */
  readonly hosts: (entry: FieldValues<Fields>) => AnyHosts;
  /** The act that begins the fault. */
  readonly action: (entry: FieldValues<Fields>) => Action;
  /** Formats the act as the fields of a file. @param hosts as a file names them */
  readonly formatEntry: (action: Action, hosts: unknown) => Readonly<Record<string, unknown>>;
  /** Does it to one host, simulated or real. */
  readonly apply: <Host, Result>(controls: HostControls<Host, Result>, host: Host, action: Action) => Result;
  /** The act that ends the fault at `until`; undefined if the fault happens in an instant. */
  readonly endAction?: (entry?: FieldValues<Fields>) => End;
  /** The fault also applies to hosts that are down. */
  readonly affectsDownHosts?: true;
  /** Whether the fault causes no failures, so that it may come after `heal`. */
  readonly isHarmless?: true;
  /** The fields that identify its event in a trace, if they are not those of the act. */
  readonly eventFields?: (action: Action) => Readonly<Record<string, unknown>>;
  /** The state from now on, without a verb, to follow the name of a host, its clock or its disk. */
  readonly describe?: (action: Action) => string | undefined;
  /** For shrinking: how severe it is, from 1, and a less severe variant. */
  readonly severity?: (action: Action) => Severity<Action> | undefined;
  /** Buttons of the player for this fault. */
  readonly buttons?: readonly PlayerButton<NoInfer<Action>>[];
  /** Why the fault is impossible for real processes; undefined if it is possible. */
  readonly findObstacle?: (action: Action) => string | undefined;
}

/** How strong a fault is, as a number from 1 that shrinking tries to lower. */
export interface Severity<Fault> {
  readonly current: number;
  readonly reduceTo: (to: number) => Fault;
}

export interface PlayerButton<Action> {
  readonly label: string;
  /** The effect on the host, to follow its name. */
  readonly effect: string;
  readonly action: Action;
}

/** Returns the fault unchanged, with types inferred from `fields`. */
export function hostFault<Fields extends FieldSchemas, Action extends Tagged, End extends Tagged = never>(
  fault: HostFault<Fields, Action, End>,
): HostFault<Fields, Action, End> {
  return fault;
}
