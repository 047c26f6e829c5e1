import { onBeforeUnmount, onMounted, type Ref, type ShallowRef, shallowRef } from 'vue';

/** An element's size in CSS pixels. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * Calls `draw` after an element is mounted, and whenever its size or the theme changes.
 * @returns the element's size, cached because reading it in every frame would force a reflow
 */
export function useRedraw(element: Ref<HTMLElement | undefined>, draw: () => void): ShallowRef<Size> {
  const size = shallowRef<Size>({ width: 0, height: 0 });
  const sizeObserver = new ResizeObserver(([entry]) => {
    if (entry !== undefined)
      size.value = { width: entry.contentRect.width, height: entry.contentRect.height };
    draw();
  });
  const themeObserver = new MutationObserver(draw);
  onMounted(() => {
    if (element.value !== undefined) sizeObserver.observe(element.value);
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  });
  onBeforeUnmount(() => {
    sizeObserver.disconnect();
    themeObserver.disconnect();
  });
  return size;
}

/**
 * Manages a canvas: matches its resolution to its CSS size and the device pixel ratio, and repaints it on
 * resize and theme change.
 * @param paint called with a cleared context, scaled to CSS pixels
 * @returns the size, and `repaint`, which schedules at most one paint for the next frame
 */
export function useCanvas(
  canvas: Ref<HTMLCanvasElement | undefined>,
  paint: (ctx: CanvasRenderingContext2D, size: Size) => void,
): { readonly size: ShallowRef<Size>; readonly repaint: () => void } {
  let pendingFrameId = 0;
  function paintNow(): void {
    cancelAnimationFrame(pendingFrameId);
    pendingFrameId = 0;
    const ctx = canvas.value?.getContext('2d');
    const width = Math.round(size.value.width * devicePixelRatio);
    const height = Math.round(size.value.height * devicePixelRatio);
    if (!ctx || width === 0 || height === 0) return;
    // Setting the size reallocates the canvas, so do it only on a change.
    if (ctx.canvas.width !== width || ctx.canvas.height !== height)
      Object.assign(ctx.canvas, { width, height });
    ctx.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    ctx.clearRect(0, 0, size.value.width, size.value.height);
    paint(ctx, size.value);
  }
  const size = useRedraw(canvas, paintNow);
  onBeforeUnmount(() => cancelAnimationFrame(pendingFrameId));
  return {
    size,
    repaint: () => {
      pendingFrameId ||= requestAnimationFrame(paintNow);
    },
  };
}
