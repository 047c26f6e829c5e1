<script setup lang="ts">
import { makeLegible } from './legible.ts';

defineProps<{ text: string | undefined }>();
</script>

<template>
  <bdi dir="ltr">{{ makeLegible(text ?? '') }}</bdi>
</template>
