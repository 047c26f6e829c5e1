import { select } from 'd3-selection';
import type { D3ZoomEvent } from 'd3-zoom';
import { ZoomTransform, zoom } from 'd3-zoom';
import type { Ref } from 'vue';
import { onBeforeUnmount, onMounted, watch } from 'vue';
import type { Player } from '../player/player.ts';
import type { View } from './view.ts';
import { MIN_VIEW_TICKS } from './view.ts';

/** The margins of the time axis in pixels, and which pointer presses may start a drag. */
interface TimeArea {
  readonly left: number;
  readonly right: number;
  readonly isFree: (event: MouseEvent) => boolean;
}

/**
 * Pans and zooms the time range shared by all views, by drag, pinch or Ctrl+wheel. The wheel alone scrolls the
 * page.
 */
export function useTimeZoom(player: Player, canvas: Ref<HTMLElement | undefined>, area: TimeArea): void {
  const behaviour = zoom<HTMLElement, unknown>();
  /** The width of the element in pixels, from its observer. Reading it in every frame would force a reflow. */
  let width = 1;
  const measureAxis = () => [area.left, area.left + Math.max(1, width - area.left - area.right)] as const;

  /** Updates the transform of d3 when the view was changed elsewhere. */
  function updateTransform(): void {
    if (canvas.value === undefined) return;
    const [left, right] = measureAxis();
    const { fullRange, view } = player;
    behaviour
      .extent([
        [left, 0],
        [right, 1],
      ])
      .translateExtent([
        [left, Number.NEGATIVE_INFINITY],
        [right, Number.POSITIVE_INFINITY],
      ])
      .scaleExtent([1, Math.max(1, (fullRange.to - fullRange.from) / MIN_VIEW_TICKS)]);
    select(canvas.value).property('__zoom', createTransform(view.value, fullRange, [left, right]));
  }

  behaviour
    .filter((event: MouseEvent | TouchEvent) => {
      if ('touches' in event) return event.touches.length > 1 || player.isZoomed;
      if (event.type === 'wheel') return event.ctrlKey || event.metaKey;
      return event.button === 0 && player.isZoomed && area.isFree(event);
    })
    .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
      if (sourceEvent !== null) player.setView(createView(transform, player.fullRange, measureAxis()));
    });

  const size = new ResizeObserver(([entry]) => {
    width = entry?.contentRect.width ?? width;
    updateTransform();
  });
  onMounted(() => {
    if (canvas.value === undefined) return;
    select(canvas.value).call(behaviour).on('dblclick.zoom', null);
    canvas.value.addEventListener('wheel', (event) => scrollSideways(player, event), { passive: false });
    size.observe(canvas.value);
    updateTransform();
  });
  watch([player.view, player.shown], updateTransform);
  onBeforeUnmount(() => size.disconnect());
}

/** Where the time axis begins and ends on the element. Unit: pixels. */
type AxisEnds = readonly [left: number, right: number];

function createTransform({ from, to }: View, whole: View, [left, right]: AxisEnds): ZoomTransform {
  const ticks = whole.to - whole.from;
  const scale = ticks / (to - from);
  const begin = left + ((from - whole.from) / ticks) * (right - left);
  return new ZoomTransform(scale, left - scale * begin, 0);
}

function createView({ x, k }: ZoomTransform, whole: View, [left, right]: AxisEnds): View {
  const ticks = whole.to - whole.from;
  const from = whole.from + (((left - x) / k - left) / (right - left)) * ticks;
  return { from, to: from + ticks / k };
}

/** Scrolling sideways, or with Shift, moves the view. */
function scrollSideways(player: Player, event: WheelEvent): void {
  const distancePx = event.shiftKey ? event.deltaX || event.deltaY : event.deltaX;
  const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
  if (event.ctrlKey || event.metaKey || !isSideways) return;
  event.preventDefault();
  const { from, to } = player.view.value;
  const ticks = (distancePx / Math.max(1, (event.currentTarget as Element).clientWidth)) * (to - from);
  player.setView({ from: from + ticks, to: to + ticks });
}
