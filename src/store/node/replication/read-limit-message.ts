import type { RequestId } from '../../../base/model/ids.ts';

/** The messages of `ReadLimits`. Nodes up to 0.9.0 cannot read them. */
export type ReadLimitMessage<Read> =
  | {
      readonly kind: 'limited';
      readonly request: RequestId;
      readonly maxCharacters: number;
      readonly read: Read;
    }
  | { readonly kind: 'oversized'; readonly request: RequestId; readonly characters: number };
