import type { Palette } from '../../src/page/ui/palette.ts';
import type { Surface } from '../../src/page/ui/Surface.ts';

/**
 * A canvas that logs one line per call, such as `arc 14 40 5.5 …` or `fillRect 0 0 8 8 in shard-0`.
 */
export class DrawingLog {
  readonly lines: string[] = [];
  readonly surface: Surface;

  constructor(width: number, height: number) {
    const style: Record<string, unknown> = {};
    const context = new Proxy(style, {
      get: (_, name: string) =>
        style[name] ?? ((...args: unknown[]) => this.#note(style, name, args)),
    });
    this.surface = { context: context as never, palette: PALETTE, width, height };
  }

  /** Returns the logged calls of one canvas method. */
  of(name: string): readonly string[] {
    return this.lines.filter((line) => line.startsWith(`${name} `));
  }

  #note(style: Readonly<Record<string, unknown>>, name: string, args: readonly unknown[]): unknown {
    const paint = /^(fill|stroke)/.exec(name)?.[0];
    const colour = paint === undefined ? '' : ` in ${String(style[`${paint}Style`])}`;
    this.lines.push(`${name} ${args.join(' ')}${colour}`);
    if (name === 'getTransform') return { a: 1 };
    return name === 'measureText' ? { width: String(args[0]).length * 7 } : undefined;
  }
}

/** A palette in which each colour's value is its name. */
const PALETTE: Palette = {
  colour: new Proxy({} as Palette['colour'], { get: (_, name: string) => name }),
  shard: Array.from({ length: 8 }, (_, hue) => `shard-${hue}`),
  sans: 'sans',
  mono: 'mono',
  version: 0,
};
