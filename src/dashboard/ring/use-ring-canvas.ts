import type { ComputedRef, Ref } from 'vue';
import { computed } from 'vue';
import { useCanvas } from '../style/use-canvas.ts';
import { SIDE } from './layout.ts';

/**
 * Keeps a ring canvas painted, in the coordinates of the drawing.
 * @returns `pixel`, the size of one screen pixel in these coordinates, as a CSS length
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
