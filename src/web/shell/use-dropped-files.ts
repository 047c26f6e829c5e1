import { type Ref, ref } from 'vue';
import { isTyping } from '../controls/is-typing.ts';
import { useWindowEvent } from '../controls/use-window-event.ts';
import type { Player } from '../player/player.ts';
import { addExtension } from '../testcases/add-extension.ts';
import { readDroppedFile } from './read-dropped-file.ts';

/**
 * Opens files dropped onto the page and text pasted into it: a testcase is run, and an operation history is
 * checked.
 * @returns a ref that is true while a file is being dragged over the page
 */
export function useDroppedFiles(player: Player): Ref<boolean> {
  const isDraggingFile = ref(false);

  async function openText(name: string, text: string): Promise<void> {
    // The Content Security Policy allows only the page's own scripts.
    if (/\.[cm]?[jt]s$/.test(name))
      player.error.value = new Error(
        `${name} is a program, and the page runs no code that is dropped in; name it as protocol in a scenario, and start: npx orrery play SCENARIO`,
      );
    else if (isHistory(name, text)) await player.openHistory(name, text);
    else await player.openFile(addExtension(name, text), text);
  }

  function handleDragOver(event: DragEvent): void {
    if (event.dataTransfer?.types.includes('Files') !== true) return;
    // Without this, the browser would not allow the drop.
    event.preventDefault();
    isDraggingFile.value = true;
  }

  function handleDragLeave(event: DragEvent): void {
    // `dragleave` also fires between elements of the page, but then it has a related target.
    if (event.relatedTarget === null) isDraggingFile.value = false;
  }

  async function handleDrop(event: DragEvent): Promise<void> {
    isDraggingFile.value = false;
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    event.preventDefault();
    const content = await readDroppedFile(file);
    if ('text' in content) await openText(file.name.replace(/\.gz$/, ''), content.text);
    else player.error.value = new Error(`${file.name} is ${content.problem}`);
  }

  function handlePaste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text/plain') ?? '';
    // A single line cannot be a testcase or a history.
    if (isTyping(event) || !text.trim().includes('\n')) return;
    event.preventDefault();
    void openText('pasted', text);
  }

  useWindowEvent('dragover', handleDragOver);
  useWindowEvent('dragleave', handleDragLeave);
  useWindowEvent('drop', handleDrop);
  useWindowEvent('paste', handlePaste);
  return isDraggingFile;
}

/** Distinguishes a history from a testcase by file extension, falling back to the content. */
function isHistory(name: string, text: string): boolean {
  if (/\.(ya?ml|conf)$/.test(name)) return false;
  if (/\.(edn|ndjson|jsonl|csv|tsv|log|txt)$/.test(name)) return true;
  // A testcase has one of these top-level fields, in YAML, JSON or classic syntax.
  return !/^(\{? *")?(title|cluster|faults|workload|profile|services|protocol|MAX_NNB)"? *:/m.test(text);
}
