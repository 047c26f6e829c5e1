<script setup lang="ts">
// A button that keeps the keyboard's focus while it is disabled, which a native one loses.

const props = defineProps<{ disabled: boolean; type?: 'submit'; title?: string }>();
const emit = defineEmits<{ click: [] }>();

function handleClick(event: MouseEvent): void {
  // This also stops a form that Enter would submit.
  if (props.disabled) event.preventDefault();
  else emit('click');
}
</script>

<template>
  <button :type="type ?? 'button'" :title="title" :aria-disabled="disabled" @click="handleClick"><slot></slot></button>
</template>
