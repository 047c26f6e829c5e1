import { type ComputedRef, computed, type Ref } from 'vue';
import { useCanvas } from '../style/use-canvas.ts';
import { SIDE as SVG_SIDE } from './layout.ts';

/**
 * Like `useCanvas`, but scales the context so that `paint` can use the coordinates of the ring's SVG layer.
 * @returns `repaint`, and the size of one screen pixel in those coordinates, as a CSS length
 */
export function useRingCanvas(
  canvas: Ref<HTMLCanvasElement | undefined>,
  paint: (ctx: CanvasRenderingContext2D) => void,
): { readonly screenPixelSize: ComputedRef<string>; readonly repaint: () => void } {
  const { size, repaint } = useCanvas(canvas, (ctx, { width }) => {
    // The ring is laid out in a square of `SVG_SIDE` units, whatever the canvas's width in pixels.
    ctx.scale(width / SVG_SIDE, width / SVG_SIDE);
    paint(ctx);
  });
  // The width is 0 until the canvas has been measured. Assume one unit per pixel until then.
  return { screenPixelSize: computed(() => `${SVG_SIDE / (size.value.width || SVG_SIDE)}px`), repaint };
}
