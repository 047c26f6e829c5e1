import type { Ref } from 'vue';
import { ref } from 'vue';

/** `yes` briefly after a successful copy, `no` after a failed one, and otherwise ''. */
export type CopyStatus = '' | 'yes' | 'no';

/** How long the confirmation is shown. */
const CONFIRMATION_MS = 1_600;

/**
 * Provides `copy`, which writes text to the clipboard, and `copied`, the status to show on the button.
 * Browsers deny clipboard access outside secure contexts (HTTPS and localhost).
 */
export function useCopy(): { readonly copied: Ref<CopyStatus>; copy(text: string): Promise<void> } {
  const copied = ref<CopyStatus>('');
  async function copy(text: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      copied.value = 'no';
      return;
    }
    copied.value = 'yes';
    setTimeout(() => {
      copied.value = '';
    }, CONFIRMATION_MS);
  }
  return { copied, copy };
}
