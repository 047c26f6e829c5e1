/** Groups findings by their cause. The result does not depend on the order in which they come in. */
import { getOrAdd } from '../../../check/collections.ts';
import type { RaceFinding, RecordedFinding } from '../finding.ts';
import { compareOrders, type Order } from './task-queue.ts';

/** The findings of one cause. The fields are those of its first, or of its first that is not mild. */
export interface RaceGroup extends RaceFinding {
  readonly isAccepted: boolean;
  /** The titles of the other trials that show it. */
  readonly alsoShownBy: readonly string[];
}

interface Member {
  readonly finding: Omit<RaceGroup, 'alsoShownBy'>;
  readonly order: Order;
}

export class FindingGroups {
  readonly #accepted: ReadonlySet<string>;
  readonly #members = new Map<string, Member[]>();
  readonly #racing = new Set<string | undefined>();

  constructor(accepted: ReadonlySet<string>) {
    this.#accepted = accepted;
  }

  isAccepted({ key, widerKeys }: RecordedFinding): boolean {
    return [key, ...widerKeys].some((one) => this.#accepted.has(one));
  }

  /** Whether a race has been found in which this operation is held. */
  isRacing(operation: string | undefined): boolean {
    return this.#racing.has(operation);
  }

  /** @returns the finding if it now stands for a group that fails the search */
  add(recorded: RecordedFinding, order: Order): RaceFinding | undefined {
    const { record: _record, widerKeys: _keys, ...finding } = recorded;
    const { key, kind, isMild, operations } = finding;
    const isAccepted = this.isAccepted(recorded);
    const member = { finding: { ...finding, isAccepted }, order: [Number(isMild), ...order] };
    const members = getOrAdd(this.#members, key, () => []);
    members.push(member);
    members.sort(compareMembers);
    if (kind === 'race' && !isMild) this.#racing.add(operations?.[0]);
    return members[0] === member && !isMild && !isAccepted ? finding : undefined;
  }

  list(): readonly RaceGroup[] {
    const firsts = [...this.#members.values()].flatMap((members) => members.slice(0, 1));
    return firsts.sort(compareMembers).map(({ finding }) => {
      const titles = this.#members
        .get(finding.key)
        ?.flatMap(({ finding: { isMild, title } }) =>
          isMild === finding.isMild && title !== finding.title ? [title] : [],
        );
      return { ...finding, alsoShownBy: [...new Set(titles)] };
    });
  }
}

function compareMembers(a: Member, b: Member): number {
  return compareOrders(a.order, b.order);
}
