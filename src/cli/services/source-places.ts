/** Translates positions in the bundles of services into positions in the files that they were made of. */
import { SourceMap } from 'node:module';

/** Such as `at buy (shop.js.service-bundle:12:3)` or ` at async shop.js.service-bundle:12:3`. */
const BUNDLE_PLACE = /(?<=\(| at | at async )(?!async )([^()\n]*)\.service-bundle:(\d+):(\d+)/g;
/** The position at the end of a line of a stack. */
const PLACE = /(?:\(| at (?:async )?)(([^()\n]*):\d+:\d+)\)?$/gm;

interface ParsedMap {
  readonly map: SourceMap;
  readonly sources: ReadonlySet<string>;
}

export class SourcePlaces {
  readonly #texts: ReadonlyMap<string, string>;
  #maps: ReadonlyMap<string, ParsedMap> | undefined;

  /** @param texts the source map of each bundle as JSON, by the name of the bundle */
  constructor(texts: ReadonlyMap<string, string>) {
    this.#texts = texts;
  }

  /** Replaces the positions in a stack by paths from the folder of the scenario, with line and column. */
  translate(stack: string): string {
    return stack.replace(BUNDLE_PLACE, (place, bundle: string, line: string, column: string) => {
      // Stacks count lines and columns from 1, source maps from 0.
      const entry = this.#parsedMaps.get(bundle)?.map.findEntry(Number(line) - 1, Number(column) - 1);
      // For a line that the bundler added, the source map returns the position of an earlier line.
      if (entry === undefined || !('originalSource' in entry) || entry.generatedLine !== Number(line) - 1)
        return place;
      return `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
    });
  }

  /** The innermost position of an error in the user's code, or else in a package; empty if it has neither. */
  locateError(error: unknown): string {
    const places = this.#list(error);
    return places.find(isUserCode) ?? places[0] ?? '';
  }

  /**
   * The outermost position in the user's code, before any package. The innermost one is often a helper such as
   * `sleep`, and explains less.
   */
  locateCaller(error: Error): string {
    const places = this.#list(error);
    const packageIndex = places.findIndex((place) => !isUserCode(place));
    return (packageIndex === -1 ? places : places.slice(0, packageIndex)).at(-1) ?? '';
  }

  /** The positions of an error's stack in the files of services, the innermost first. */
  #list(error: unknown): readonly string[] {
    const { stack = '' } = (error ?? {}) as Partial<Error>;
    const maps = [...this.#parsedMaps.values()];
    return [...this.translate(`${stack}`).matchAll(PLACE)].flatMap(([, place = '', file = '']) =>
      maps.some(({ sources }) => sources.has(file)) ? [place] : [],
    );
  }

  /** Source maps are parsed when a position is first needed. */
  get #parsedMaps(): ReadonlyMap<string, ParsedMap> {
    this.#maps ??= new Map(
      [...this.#texts].map(([bundle, text]) => {
        const payload = JSON.parse(text) as SourceMap['payload'];
        return [bundle, { map: new SourceMap(payload), sources: new Set(payload.sources) }];
      }),
    );
    return this.#maps;
  }
}

function isUserCode(place: string): boolean {
  return !place.includes('node_modules/');
}
