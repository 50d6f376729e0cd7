/**
 * The scene for drawing a large cluster: the topology's scene plus the cluster's grouping and
 * status.
 */
import type { CrowdView } from '../../../charts/crowd/camera.ts';
import { tintOf, type Crowd } from '../../../charts/crowd/groupCrowd.ts';
import type { Standing } from '../../../charts/crowd/Standing.ts';
import type { NodeCard, RunSummary } from '../../../protocol/Summary.ts';
import { keeper } from '../../crowd/crowdNow.ts';
import type { Scene } from '../Scene.ts';

export interface CrowdScene extends Scene {
  readonly layout: CrowdView;
  readonly crowd: Crowd;
  readonly standing: Standing;
}

const keepCards = keeper<readonly NodeCard[]>();
const keepSummaries = keeper<readonly [RunSummary, RunSummary]>();

/**
 * Returns a summary that gives the full node symbols the large cluster's colours, and controls
 * whether clients are drawn.
 */
export function tinted(crowd: Crowd, summary: RunSummary, hasClients: boolean): RunSummary {
  const nodes = keepCards([crowd], () =>
    crowd.cards.map((card) => ({ ...card, shard: tintOf(crowd, card.index) })),
  );
  const [withClients, without] = keepSummaries([nodes, summary], () => [
    { ...summary, nodes },
    { ...summary, nodes, clients: { ...summary.clients, clients: 0 } },
  ]);
  return hasClients ? withClients : without;
}
