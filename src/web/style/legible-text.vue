<script setup lang="ts">
// Renders user-supplied text in a bidi isolate, so that it cannot reorder the text around it.

import { makeLegible } from './legible.ts';

defineProps<{ text: string | undefined }>();
</script>

<template>
  <bdi dir="ltr">{{ makeLegible(text ?? '') }}</bdi>
</template>
