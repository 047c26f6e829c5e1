import type { DropReason } from '../../../../src/sim/trace/event.ts';
import type { PacketSink } from '../../../../src/sim/world/network/network.ts';
import type { Message } from '../../../../src/store/node/message.ts';

/** The fate of one packet, or of one copy of it. `label` is its name in the test. */
export type Fate =
  | {
      readonly label: number;
      readonly at: number;
      readonly corrupt: boolean;
      readonly from: number;
      readonly to: number;
    }
  | { readonly label: number; readonly reason: DropReason };

/** A receiver that records the fates of all packets, in order. */
export class FateRecorder implements PacketSink {
  readonly fates: Fate[] = [];

  arrive(at: number, from: number, to: number, message: Message, corrupt: boolean): void {
    this.fates.push({ label: getLabel(message), at, corrupt, from, to });
  }

  drop(_from: number, _to: number, message: Message, reason: DropReason): void {
    this.fates.push({ label: getLabel(message), reason });
  }
}

export function createMessage(label: number): Message {
  return { kind: 'join', incarnation: 1, beat: label };
}

function getLabel(message: Message): number {
  return message.kind === 'join' ? message.beat : -1;
}
