import type { Ref, ShallowRef } from 'vue';
import { onBeforeUnmount, onMounted, shallowRef } from 'vue';

/** Unit: CSS pixels. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * Calls `draw` when an element appears, and when its size or the theme has changed.
 * @returns its size. Reading that from the element in every frame would force a reflow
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
 * Keeps a canvas painted at the device pixel ratio.
 * @param paint receives a cleared canvas, scaled to CSS pixels
 * @returns `repaint`, which schedules at most one paint for the next frame
 */
export function useCanvas(
  canvas: Ref<HTMLCanvasElement | undefined>,
  paint: (pen: CanvasRenderingContext2D, size: Size) => void,
): { readonly size: ShallowRef<Size>; readonly repaint: () => void } {
  let frame = 0;
  function paintNow(): void {
    cancelAnimationFrame(frame);
    frame = 0;
    const pen = canvas.value?.getContext('2d');
    const width = Math.round(size.value.width * devicePixelRatio);
    const height = Math.round(size.value.height * devicePixelRatio);
    if (!pen || width === 0 || height === 0) return;
    if (pen.canvas.width !== width || pen.canvas.height !== height)
      Object.assign(pen.canvas, { width, height });
    pen.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    pen.clearRect(0, 0, size.value.width, size.value.height);
    paint(pen, size.value);
  }
  const size = useRedraw(canvas, paintNow);
  onBeforeUnmount(() => cancelAnimationFrame(frame));
  return {
    size,
    repaint: () => {
      frame ||= requestAnimationFrame(paintNow);
    },
  };
}
