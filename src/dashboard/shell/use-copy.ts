import type { Ref } from 'vue';
import { ref } from 'vue';

/** How long the confirmation is shown. */
const SHOWN_MS = 1_600;

/**
 * Copies text to the clipboard and briefly confirms it. Browsers allow this only in secure contexts (https and
 * localhost). Elsewhere the result stays `no`, and the user is asked to copy the text manually.
 */
export function useCopy(): { readonly copied: Ref<'' | 'yes' | 'no'>; copy(text: string): Promise<void> } {
  const copied = ref<'' | 'yes' | 'no'>('');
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
    }, SHOWN_MS);
  }
  return { copied, copy };
}
