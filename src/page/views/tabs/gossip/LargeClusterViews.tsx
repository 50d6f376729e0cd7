import { useRef, type ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useSelection } from '../../../store/selection.ts';
import { Board, BoardSection } from '../../../ui/Board.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { differingRows } from './beliefRows.ts';
import { LabelledArea } from '../../shared/largeCluster/failureDetection/LabelledArea.tsx';
import styles from '../../shared/largeCluster/failureDetection/LargeClusterViews.module.css';
import { useDisagreement } from '../../shared/largeCluster/failureDetection/disagreement.ts';
import {
  expandGroup,
  useExpandedGroup,
} from '../../shared/largeCluster/failureDetection/expandGroup.ts';
import { BusSection } from './BusSection.tsx';
import { Curve, curveRows } from './Curve.tsx';
import own from './Gossip.module.css';
import { NodeMessages } from './NodeMessages.tsx';
import { useSuspicion, type Suspicion } from './useSuspicion.ts';
import { OneNode, SingleRows } from './SingleRows.tsx';
import { Statements } from '../../shared/largeCluster/failureDetection/Statements.tsx';
import { isRemoved } from '../../../../model/protocol/deployment.ts';
import { useSession } from '../../../store/session/context.ts';

/** The tab of a cluster that is too large for the mesh. */
export function LargeClusterViews(): ReactNode {
  const t = useT();
  const suspicion = useSuspicion();
  return (
    <Board label={t('gossip.tab')}>
      {suspicion === null && <BusSection />}
      <CurveSection suspicion={suspicion} />
      <NodeMessages />
      <Groups />
    </Board>
  );
}

function CurveSection({ suspicion }: { readonly suspicion: Suspicion | null }): ReactNode {
  const t = useT();
  const chart = useRef<HTMLDivElement>(null);
  const name = useNameOf()(suspicion?.node ?? -1);
  const title = suspicion ? t('gossip.whoSuspectsOne', { name }) : t('gossip.whoSuspects');
  const save = (
    <SaveChart name="suspicions" rows={() => curveRows(suspicion, name)} {...{ title, chart }} />
  );
  return (
    <BoardSection title={title} controls={save}>
      <div ref={chart} className={own.largeCurve}>
        <Curve suspicion={suspicion} />
      </div>
      {suspicion && <p className={own.note}>{t('gossip.merged')}</p>}
    </BoardSection>
  );
}

/** Shows groups of nodes with the same view, then the nodes of one group, then the selected node's flags. */
function Groups(): ReactNode {
  const session = useSession();
  const t = useT();
  const now = useDisagreement();
  const nameOf = useNameOf();
  const selected = useSelection((selection) => selection.node);
  const open = useExpandedGroup(now?.groups.length ?? 0);
  const chart = useRef<HTMLDivElement>(null);
  if (now === null) return null;
  const { cluster, groups, observers, beliefs } = now;
  const gone = cluster.cards.filter((card) => !isRemoved(card)).length - observers.length;
  const save = (
    <SaveChart
      name="beliefs"
      title={t('gossip.question')}
      chart={chart}
      rows={() => differingRows(beliefs, cluster.cards.length, observers, nameOf)}
    />
  );
  return (
    <>
      <BoardSection title={t('gossip.question')} controls={save} isWide>
        <div ref={chart} className={styles.chart}>
          <LabelledArea now={now} />
          <div className={styles.camps}>
            {groups.map((group, place) => (
              <Statements
                key={group.nodes[0]}
                cluster={cluster}
                group={group}
                isOpen={place === open}
                onOpen={() => expandGroup(session, place)}
              />
            ))}
            {gone > 0 && <p>{t('gossip.notRunning', { count: gone })}</p>}
            <p>{t('gossip.areaHint')}</p>
          </div>
        </div>
      </BoardSection>
      {groups[open] !== undefined && (
        <BoardSection title={t('gossip.rows', { count: groups[open].nodes.length })} isWide>
          <SingleRows key={open} now={now} nodes={groups[open].nodes} />
        </BoardSection>
      )}
      {selected !== null && <OneNode now={now} node={selected} />}
    </>
  );
}
