import { type Ref, ref } from 'vue';

/** `copied` lasts only briefly; `failed` lasts until the next successful copy. */
export type CopyStatus = 'idle' | 'copied' | 'failed';

/** How long the confirmation is shown. */
const CONFIRMATION_MS = 1_600;

/**
 * Provides `copy`, which writes text to the clipboard, and the status to show on its button. Browsers deny
 * clipboard access outside secure contexts (HTTPS and localhost).
 */
export function useCopy(): { readonly copyStatus: Ref<CopyStatus>; copy(text: string): Promise<void> } {
  const copyStatus = ref<CopyStatus>('idle');
  async function copy(text: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      copyStatus.value = 'failed';
      return;
    }
    copyStatus.value = 'copied';
    setTimeout(() => {
      copyStatus.value = 'idle';
    }, CONFIRMATION_MS);
  }
  return { copyStatus, copy };
}
