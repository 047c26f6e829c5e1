<script setup lang="ts">
// A text editor with line numbers and marked lines, on CodeMirror.

import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { StateEffect, StateField, Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { onBeforeUnmount, onMounted, ref, watch } from 'vue';

/** While `text` is undefined, the editor keeps what it shows. */
const props = defineProps<{ text: string | undefined; markedLines: readonly number[] | undefined }>();
const emit = defineEmits<{ edit: [text: string]; submit: [] }>();

const host = ref<HTMLElement>();
let view: EditorView | undefined;

const setMarks = StateEffect.define<DecorationSet>();
const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { effects, changes }) =>
    effects.find((effect) => effect.is(setMarks))?.value ?? old.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});
const theme = EditorView.theme({
  '&': { height: '100%' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--ink) !important' },
  '.cm-gutters': {
    background: 'var(--stage) !important',
    color: 'var(--muted) !important',
    border: 'none !important',
  },
  '.marked': { background: 'color-mix(in srgb, var(--bad) 22%, transparent)' },
});

function submit(): boolean {
  emit('submit');
  return true;
}

onMounted(() => {
  // Only in a shadow root does CodeMirror add its styles in a way that the Content Security Policy allows.
  const root = (host.value as HTMLElement).attachShadow({ mode: 'open' });
  const extensions = [
    [lineNumbers(), history(), marks, theme, EditorView.lineWrapping],
    keymap.of([{ key: 'Mod-Enter', run: submit }, ...defaultKeymap, ...historyKeymap]),
    EditorView.contentAttributes.of({ 'aria-label': 'Testcase file', tabindex: '0' }),
    EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      if (docChanged && !transactions.some((one) => one.annotation(Transaction.remote)))
        emit('edit', `${state.doc}`);
    }),
  ];
  view = new EditorView({ doc: props.text ?? '', root, parent: root, extensions });
});
onBeforeUnmount(() => view?.destroy());

watch(
  () => props.text,
  (insert) => {
    if (view === undefined || insert === undefined || insert === `${view.state.doc}`) return;
    // Undo can bring back a discarded text, but does not empty a file that has just loaded.
    const { length } = view.state.doc;
    const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(length > 0)];
    view.dispatch({ changes: { from: 0, to: length, insert }, annotations });
  },
);
watch(
  () => props.markedLines,
  (lines = []) => {
    if (view === undefined) return;
    const { doc } = view.state;
    const starts = [...new Set(lines.map((line) => doc.line(Math.max(1, Math.min(line, doc.lines))).from))];
    const ranges = starts.map((start) => Decoration.line({ class: 'marked' }).range(start));
    const scroll = starts.slice(0, 1).map((start) => EditorView.scrollIntoView(start, { yMargin: 40 }));
    view.dispatch({ effects: [setMarks.of(Decoration.set(ranges, /* sort */ true)), ...scroll] });
  },
);
</script>

<template>
  <div ref="host"></div>
</template>
