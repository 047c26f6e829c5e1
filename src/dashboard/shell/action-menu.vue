<script setup lang="ts">
import { nextTick, ref } from 'vue';
import type { MenuAction } from '../ring/actions.ts';
import LegibleText from '../style/legible-text.vue';

const box = ref<HTMLElement>();
const title = ref('');
const actions = ref<readonly MenuAction[]>([]);
const place = ref({ x: 0, y: 0 });
let opener: Element | null = null;

/** The space that a menu needs to the right and below. Unit: pixels. */
const ROOM = { x: 270, line: 36 };

/** Opens the menu at a point of the window. */
async function open(
  at: { readonly x: number; readonly y: number },
  name: string,
  items: readonly MenuAction[],
) {
  opener = document.activeElement;
  title.value = name;
  actions.value = items;
  place.value = {
    x: Math.max(4, Math.min(at.x, innerWidth - ROOM.x)),
    y: Math.max(4, Math.min(at.y, innerHeight - (items.length + 2) * ROOM.line)),
  };
  box.value?.showPopover();
  await nextTick();
  box.value?.querySelector<HTMLElement>('[role="menuitem"]')?.focus();
}

function close() {
  box.value?.hidePopover();
  if (opener instanceof HTMLElement || opener instanceof SVGElement) opener.focus();
}

function choose(action: MenuAction) {
  close();
  action.act();
}

function type(event: KeyboardEvent) {
  const items = [...(box.value?.querySelectorAll<HTMLElement>('[role="menuitem"]') ?? [])];
  const at = items.indexOf(document.activeElement as HTMLElement);
  const next: Readonly<Record<string, number>> = {
    ArrowDown: (at + 1) % items.length,
    ArrowUp: (at - 1 + items.length) % items.length,
    Home: 0,
    End: items.length - 1,
  };
  const to = next[event.key];
  // Suppress the page's shortcuts while a menu is open.
  event.stopPropagation();
  if (event.key === 'Escape' || event.key === 'Tab') close();
  else if (to === undefined) return;
  else items[to]?.focus();
  event.preventDefault();
}

defineExpose({ open });
</script>

<template>
  <div ref="box" popover class="menu" :style="{ left: `${place.x}px`, top: `${place.y}px` }" @keydown="type">
    <p class="small muted"><LegibleText :text="title" /></p>
    <div role="menu" :aria-label="title" data-menu>
      <button v-for="action in actions" :key="action.label" type="button" role="menuitem" tabindex="-1" :class="{ harm: action.isHarm }" @click="choose(action)">{{ action.label }}</button>
    </div>
  </div>
</template>

<style scoped>
.menu { position: fixed; inset: auto; margin: 0; min-width: 14rem; padding: 0.35rem; color: var(--ink); background: var(--raised); border: 1px solid var(--line-strong); border-radius: 11px; box-shadow: var(--shadow); }
p { padding: 0.15rem 0.6rem 0.3rem; }
button { display: block; width: 100%; text-align: left; border: 0; background: none; min-height: 32px; padding: 0 0.6rem; border-radius: 7px; }
button:hover, button:focus-visible { background: color-mix(in srgb, var(--brass) 18%, transparent); outline: none; }
.harm { color: var(--bad); }
</style>
