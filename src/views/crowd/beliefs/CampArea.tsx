import type { DescribedCamp } from '../../../charts/beliefs/layoutAreas.ts';
import { useT } from '../../../i18n/useT.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { LiveCanvas } from '../../../ui/LiveCanvas.tsx';
import { describeGroup } from '../describeGroup.ts';
import type { Disagreement } from './disagreement.ts';
import { drawAreas } from './drawAreas.ts';

interface CampAreaProps {
  readonly now: Disagreement;
  /**
   * If set, only this row is drawn, for a single node. If absent, a row is drawn for each group of
   * nodes, below the column labels.
   */
  readonly row?: DescribedCamp;
  readonly className: string | undefined;
}

/**
 * Draws an area chart of which nodes have flagged which other nodes. The adjacent statements give
 * the same information as text.
 */
export function CampArea({ now, row, className }: CampAreaProps) {
  const t = useT();
  const labels = row ? [] : now.bands.map((band) => describeGroup(t, now.crowd, band));
  return (
    <LiveCanvas
      className={className}
      subscribe={onFrame}
      stamp={() => `${now.version}/${row?.nodes[0]}/${labels.join()}`}
      draw={(surface) => drawAreas(surface, now.bands, row ? [row] : now.camps, labels)}
    />
  );
}
