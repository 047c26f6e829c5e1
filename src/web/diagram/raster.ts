/** Returns a table of the alpha (0 to 255) of a pixel, indexed by the number of overlapping lines. */
const tabulateOpacity = (transparency: number) =>
  Array.from({ length: 256 }, (_, count) => Math.round(255 * (1 - transparency ** count)));

/** The style of a group of lines. */
export interface LineStyle {
  /** As 0xBBGGRR. */
  readonly color: number;
  /** The transparency of a single line, from 0 to 1. */
  readonly transparency: number;
}

/**
 * A software rasterizer for thousands of thin lines, used by the message diagram when it is zoomed out. It
 * counts the lines that cross each pixel and renders the count as opacity, which is about 100 times faster
 * than stroking them on a canvas.
 *
 * Call `clear`, then `line` for each line, then `finish`.
 */
export class Raster {
  #width = 0;
  #height = 0;
  /** The number of lines through each pixel, in row-major order, capped at 255. */
  #counts = new Uint8Array();
  /** The highest group among the lines through each pixel. */
  #groups = new Uint8Array();
  #image: ImageData | undefined;

  /** Clears the raster and sets its size in pixels. */
  clear(width: number, height: number): void {
    if (width !== this.#width || height !== this.#height) {
      this.#width = width;
      this.#height = height;
      this.#counts = new Uint8Array(width * height);
      this.#groups = new Uint8Array(width * height);
      this.#image = new ImageData(Math.max(1, width), Math.max(1, height));
      return;
    }
    // `#groups` needs no reset: `line` overwrites it for each pixel whose count is 0.
    this.#counts.fill(0);
  }

  /**
   * Adds a line.
   * @param group index into the styles passed to `finish`; where lines cross, the highest group wins
   */
  line(x1: number, y1: number, x2: number, y2: number, group: number): void {
    const steps = Math.max(1, Math.ceil(Math.max(Math.abs(x2 - x1), Math.abs(y2 - y1))));
    const [dx, dy] = [(x2 - x1) / steps, (y2 - y1) / steps];
    const counts = this.#counts;
    const groups = this.#groups;
    const width = this.#width;
    let x = x1;
    let y = y1;
    for (let step = 0; step <= steps; step += 1) {
      if (x >= 0 && x < width && y >= 0 && y < this.#height) {
        // `| 0` truncates to an integer.
        const pixel = (y | 0) * width + (x | 0);
        const count = counts[pixel] as number;
        if (count === 0 || group > (groups[pixel] as number)) groups[pixel] = group;
        if (count < 255) counts[pixel] = count + 1;
      }
      x += dx;
      y += dy;
    }
  }

  /** Renders the lines, styled by group, into a reused image. Returns undefined before the first `clear`. */
  finish(styles: readonly LineStyle[]): ImageData | undefined {
    const image = this.#image;
    if (image === undefined) return undefined;
    const pixels = new Uint32Array(image.data.buffer);
    const counts = this.#counts;
    const colors = styles.map(({ color }) => color);
    const alphaTables = styles.map(({ transparency }) => tabulateOpacity(transparency));
    for (let pixel = 0; pixel < counts.length; pixel += 1) {
      const count = counts[pixel] as number;
      if (count === 0) {
        pixels[pixel] = 0;
        continue;
      }
      const group = this.#groups[pixel] as number;
      const alpha = (alphaTables[group] as readonly number[])[count] as number;
      pixels[pixel] = (alpha << 24) | (colors[group] as number);
    }
    return image;
  }
}

/** Converts `#rrggbb` to 0xBBGGRR, the layout of an `ImageData` pixel read as a little-endian integer. */
export function toPixelColor(hex: string): number {
  const rgb = Number.parseInt(hex.replace('#', ''), 16);
  return ((rgb & 0xff) << 16) | (rgb & 0xff00) | ((rgb >> 16) & 0xff);
}
