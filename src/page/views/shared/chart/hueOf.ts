import type { CSSProperties } from 'react';
import { markOf } from '../largeCluster/markOf.ts';
import type { RunSession } from '../../../store/session/session.ts';

/** A style that sets `--hue` to the colour of a shard. */
export function hueOfShard(session: RunSession, shard: number): CSSProperties {
  return {
    '--hue': shard < 0 ? 'var(--ink-2)' : `var(--shard-${markOf(session, shard).hue})`,
  } as CSSProperties;
}

export function hueOfNode(session: RunSession, node: number): CSSProperties {
  return hueOfShard(session, session.state.summary?.nodes[node]?.originalShard ?? -1);
}
