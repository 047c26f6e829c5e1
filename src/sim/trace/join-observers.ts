import type { DiskObserver } from './disk-event.ts';
import type { SocketObserver } from './socket-event.ts';

export type AddedObserver = Required<
  Pick<SocketObserver, 'record' | 'onListen' | 'onCrashPoint' | 'onMappedWrite' | 'onPowerFailure'>
> & {
  readonly disks: DiskObserver;
};

/** Returns an observer that tells both, and otherwise is the first. */
export function joinObservers(first: SocketObserver | undefined, added: AddedObserver): SocketObserver {
  if (first === undefined) return { ...added, findsOrigins: false };
  const both = [first, added];
  const tell = (call: (observer: SocketObserver | AddedObserver) => void): void => both.forEach(call);
  return {
    ...first,
    record: (event) => tell((one) => one.record(event)),
    onListen: (...values) => tell((one) => one.onListen?.(...values)),
    onCrashPoint: (...values) => tell((one) => one.onCrashPoint?.(...values)),
    onMappedWrite: (...values) => tell((one) => one.onMappedWrite?.(...values)),
    onPowerFailure: (...values) => tell((one) => one.onPowerFailure?.(...values)),
    disks: {
      record: (event) => tell((one) => one.disks?.record(event)),
      get followsChanges(): boolean {
        return both.some(({ disks }) => disks?.followsChanges);
      },
      readsMappings: first.disks?.readsMappings === true,
      onRefusal: (...values) => first.disks?.onRefusal?.(...values),
    },
  };
}
