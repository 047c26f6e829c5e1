<script setup lang="ts">
// A keyboard-accessible context menu. The parent shows it by calling the exposed `open` method.

import { nextTick, ref } from 'vue';
import LegibleText from '../style/legible-text.vue';
import type { MenuAction } from './menu-action.ts';

const popover = ref<HTMLElement>();
const title = ref('');
const actions = ref<readonly MenuAction[]>([]);
const position = ref({ x: 0, y: 0 });
let previousFocus: Element | null = null;

/** The estimated size of the menu, used to keep it inside the window. */
const MENU_WIDTH_PX = 270;
const ITEM_HEIGHT_PX = 36;
/** The title and the padding take about as much space as this many items. */
const EXTRA_ITEMS = 2;
const WINDOW_MARGIN_PX = 4;
const ANCHOR_GAP_PX = 6;

/** Opens the menu just right of a point in viewport coordinates, and focuses its first item. */
async function open(
  anchor: { readonly x: number; readonly y: number },
  menuTitle: string,
  items: readonly MenuAction[],
) {
  previousFocus = document.activeElement;
  title.value = menuTitle;
  actions.value = items;
  position.value = {
    x: Math.max(WINDOW_MARGIN_PX, Math.min(anchor.x + ANCHOR_GAP_PX, innerWidth - MENU_WIDTH_PX)),
    y: Math.max(
      WINDOW_MARGIN_PX,
      Math.min(anchor.y, innerHeight - (items.length + EXTRA_ITEMS) * ITEM_HEIGHT_PX),
    ),
  };
  popover.value?.showPopover();
  // The items exist only after the next render.
  await nextTick();
  popover.value?.querySelector<HTMLElement>('[role="menuitem"]')?.focus();
}

/** Closes the menu and returns the focus to where it was, which may be a node in the ring's SVG. */
function close() {
  popover.value?.hidePopover();
  if (previousFocus instanceof HTMLElement || previousFocus instanceof SVGElement) previousFocus.focus();
}

function choose(action: MenuAction) {
  close();
  action.onSelect();
}

function handleKey(event: KeyboardEvent) {
  const items = [...(popover.value?.querySelectorAll<HTMLElement>('[role="menuitem"]') ?? [])];
  const focusedIndex = items.indexOf(document.activeElement as HTMLElement);
  const indexByKey: Readonly<Record<string, number>> = {
    ArrowDown: (focusedIndex + 1) % items.length,
    ArrowUp: (focusedIndex - 1 + items.length) % items.length,
    Home: 0,
    End: items.length - 1,
  };
  const targetIndex = indexByKey[event.key];
  // Suppress the page's shortcuts while a menu is open.
  event.stopPropagation();
  if (event.key === 'Escape' || event.key === 'Tab') close();
  else if (targetIndex === undefined) return;
  else items[targetIndex]?.focus();
  event.preventDefault();
}

defineExpose({ open });
</script>

<template>
  <div
    ref="popover" popover="auto" class="menu" :style="{ left: `${position.x}px`, top: `${position.y}px` }"
    @keydown="handleKey"
  >
    <p class="small muted"><LegibleText :text="title" /></p>
    <div role="menu" :aria-label="title" data-menu>
      <button
        v-for="action in actions" :key="action.label"
        type="button" role="menuitem" tabindex="-1" :class="{ harm: action.isDestructive }"
        @click="choose(action)"
      >
        {{ action.label }}
      </button>
    </div>
  </div>
</template>

<style scoped>
.menu {
  position: fixed;
  inset: auto;
  margin: 0;
  min-width: 14rem;
  padding: 0.35rem;
  color: var(--ink);
  background: var(--raised);
  border: 1px solid var(--line-strong);
  border-radius: 11px;
  box-shadow: var(--shadow);
}
p { padding: 0.15rem 0.6rem 0.3rem; }
button {
  display: block;
  width: 100%;
  text-align: left;
  border: 0;
  background: none;
  min-height: 32px;
  padding: 0 0.6rem;
  border-radius: 7px;
}
button:hover, button:focus-visible {
  background: color-mix(in srgb, var(--accent) 18%, transparent);
  outline: none;
}
.harm { color: var(--bad); }
</style>
