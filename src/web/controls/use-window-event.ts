import { onBeforeUnmount, onMounted } from 'vue';

/** Listens to an event of the window while the calling component is mounted. */
export function useWindowEvent<Type extends keyof WindowEventMap>(
  type: Type,
  listener: (event: WindowEventMap[Type]) => void,
): void {
  onMounted(() => window.addEventListener(type, listener));
  onBeforeUnmount(() => window.removeEventListener(type, listener));
}
