import type { ComputedRef, Ref } from 'vue';
import { computed } from 'vue';
import { useCanvas } from '../style/use-canvas.ts';
import { SIDE } from './layout.ts';

/**
 * Keeps a canvas of a ring painted, in the units of its drawing.
 * @returns `pixel` is a pixel of the screen in these units, as a length of CSS
 */
export function useRingCanvas(
  canvas: Ref<HTMLCanvasElement | undefined>,
  paint: (pen: CanvasRenderingContext2D) => void,
): { readonly pixel: ComputedRef<string>; readonly repaint: () => void } {
  const { size, repaint } = useCanvas(canvas, (pen, { width }) => {
    pen.scale(width / SIDE, width / SIDE);
    paint(pen);
  });
  return { pixel: computed(() => `${SIDE / (size.value.width || SIDE)}px`), repaint };
}
