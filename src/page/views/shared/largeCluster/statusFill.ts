import type { ShardStatus } from '../../../charts/large/ClusterStatus.ts';
import { shardMark, type ShardMark } from '../../../charts/shardMark.ts';
import { patternFill } from '../../../ui/patternFill.ts';
import { withAlpha } from '../../../ui/withAlpha.ts';
import type { Surface } from '../../../ui/Surface.ts';

export type Fill = CanvasPattern | string;

/**
 * Returns the canvas fill for a chart area that represents shards. It is solid while the shards are
 * served, pale while they wait for a failover, striped while their masters see the cluster as down,
 * and red only if manual action is needed.
 *
 * @param mark the hue and pattern of the site of the shards' initial masters
 */
export function statusFill(
  { context: c, palette }: Surface,
  mark: ShardMark | undefined,
  availability: ShardStatus['availability'],
): Fill {
  const { colour } = palette;
  const { hue, pattern } = mark ?? shardMark(-1);
  const own = palette.shard[hue] ?? colour.ink;
  if (availability === 'stuck') return colour.failed;
  if (availability === 'waits') return withAlpha(own, 0.28);
  if (availability === 'refused') return patternFill(c, 'columns', colour.paper, own, 0.75);
  return patternFill(c, pattern, own, withAlpha(colour.paper, 0.4), 0.75);
}
