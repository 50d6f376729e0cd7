import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import type { DetailLayout } from '../../../charts/large/detailLayout.ts';
import { drawNodes } from '../drawNodes.ts';
import { drawReplication } from '../drawReplication.ts';
import { strokeCut } from '../drawPartitions.ts';
import type { StagePainter } from '../useStageCanvas.ts';
import { tinted } from './LargeScene.ts';
import { drawAroundNodes, drawShortLabels, withoutMessages, withoutRed } from './drawNear.ts';

export function detailPainter(
  cluster: LargeCluster,
  { width, height, partitionX }: DetailLayout,
  isRed: boolean,
): StagePainter {
  return {
    partitionLinesOf: () => [],
    draw: (whole) => {
      const summary = tinted(cluster, whole.summary, false);
      // The shard detail view does not show individual packets such as votes, so remove them from
      // the scene.
      const scene = {
        ...(isRed ? whole : withoutRed(whole)),
        summary,
        frame: withoutMessages(whole),
        hasSinglePackets: false,
      };
      const { context: c } = scene;
      c.clearRect(0, 0, width, height);
      c.lineJoin = 'round';
      drawReplication(scene);
      if (partitionX !== null) {
        c.beginPath();
        c.moveTo(partitionX, 0);
        c.lineTo(partitionX, height);
        strokeCut(scene);
      }
      drawNodes(scene);
      drawAroundNodes(scene);
      drawShortLabels(scene);
    },
  };
}
