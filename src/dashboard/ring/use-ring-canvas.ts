import type { ComputedRef, Ref } from 'vue';
import { computed } from 'vue';
import { useCanvas } from '../style/use-canvas.ts';
import { SIDE } from './layout.ts';

/**
 * Like `useCanvas`, but scales the context so that `paint` can use the same coordinates as the ring's SVG
 * layer.
 * @returns `repaint`, and `pixel`, the size of one screen pixel in those coordinates as a CSS length
 */
export function useRingCanvas(
  canvas: Ref<HTMLCanvasElement | undefined>,
  paint: (ctx: CanvasRenderingContext2D) => void,
): { readonly pixel: ComputedRef<string>; readonly repaint: () => void } {
  const { size, repaint } = useCanvas(canvas, (ctx, { width }) => {
    ctx.scale(width / SIDE, width / SIDE);
    paint(ctx);
  });
  return { pixel: computed(() => `${SIDE / (size.value.width || SIDE)}px`), repaint };
}
