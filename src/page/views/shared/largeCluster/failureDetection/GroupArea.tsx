import type { DescribedGroup } from '../../../../charts/failureDetection/layoutAreas.ts';
import { useT } from '../../language/useT.ts';
import { LiveCanvas } from '../../live/LiveCanvas.tsx';
import { describeGroup } from '../describeGroup.ts';
import type { Disagreement } from './disagreement.ts';
import { drawAreas } from './drawAreas.ts';

interface GroupAreaProps {
  readonly now: Disagreement;
  /**
   * If set, the chart draws only this row, which shows one node's view. Otherwise it draws column
   * labels and a row for each group of nodes with the same view.
   */
  readonly row?: DescribedGroup;
  readonly className: string | undefined;
}

/**
 * Draws an area chart of which nodes have marked which other nodes as failing. The text beside the
 * chart gives the same information.
 */
export function GroupArea({ now, row, className }: GroupAreaProps) {
  const t = useT();
  const labels = row ? [] : now.bands.map((band) => describeGroup(t, now.cluster, band));
  return (
    <LiveCanvas
      hasText
      className={className}
      stamp={() => `${now.version}/${row?.nodes[0]}/${labels.join()}`}
      draw={(surface) => drawAreas(surface, now.bands, row ? [row] : now.groups, labels)}
    />
  );
}
