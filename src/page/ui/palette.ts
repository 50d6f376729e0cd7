/**
 * The theme's colours as plain strings for canvases. They are read from CSS at run time, so that
 * theme.css stays the only source of colours, and are cached until the theme changes.
 */
const TOKENS = [
  'paper',
  'paper-2',
  'paper-3',
  'backdrop',
  'float',
  'gap',
  'ink',
  'ink-2',
  'ink-3',
  'line',
  'line-2',
  'line-3',
  'focus',
  'selected',
  'selected-soft',
  'ok',
  'suspect',
  'suspect-mark',
  'failed',
  'paused',
  'lost',
  'vote',
  'repl',
  'client',
  'gossip',
  'tick',
  'on-shard',
] as const;

export type ColourName = (typeof TOKENS)[number];

export interface Palette {
  readonly colour: Readonly<Record<ColourName, string>>;
  /** The eight shard colours, indexed by `shardMark(shard).hue`. */
  readonly shard: readonly string[];
  readonly sans: string;
  readonly mono: string;
  /** A version number that changes with the palette, for use as a cache key. */
  readonly version: number;
}

let cached: Palette | null = null;
let version = 0;
const listeners = new Set<() => void>();

export function palette(): Palette {
  cached ??= readPalette();
  return cached;
}

/** Invalidates the cached palette after the theme has changed or a font has loaded. */
export function refreshPalette(): void {
  cached = null;
  for (const listener of listeners) listener();
}

/** @returns a function that unsubscribes */
export function onPaletteChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function readPalette(): Palette {
  const probe = document.createElement('span');
  probe.hidden = true;
  document.body.append(probe);
  const style = getComputedStyle(probe);
  const read = (name: string): string => {
    probe.style.color = `var(--${name})`;
    return style.color;
  };
  const entries = TOKENS.map((name) => [name, read(name)] as const);
  const colour = Object.fromEntries(entries) as Record<ColourName, string>;
  const shard = Array.from({ length: 8 }, (_, hue) => read(`shard-${hue}`));
  probe.remove();
  const root = getComputedStyle(document.documentElement);
  version += 1;
  return {
    colour,
    shard,
    sans: root.getPropertyValue('--sans'),
    mono: root.getPropertyValue('--mono'),
    version,
  };
}
