import type { CSSProperties } from 'react';
import { shardMark } from '../../../charts/shardMark.ts';

/** A style that sets `--hue` to the colour of a shard in a thumbnail, which belongs to no run. */
export function hueStyle(shard: number): CSSProperties {
  const hue = shard < 0 ? 'var(--ink)' : `var(--shard-${shardMark(shard).hue})`;
  return { '--hue': hue } as CSSProperties;
}
