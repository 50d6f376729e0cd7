import { useRef } from 'react';
import { useT } from '../../i18n/useT.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { useSelection } from '../../store/selection.ts';
import { EmptyState } from '../../ui/EmptyState.tsx';
import { SaveChart } from '../SaveChart.tsx';
import { differingRows } from './beliefRows.ts';
import { LabelledArea } from '../crowd/beliefs/LabelledArea.tsx';
import styles from '../crowd/beliefs/CrowdBeliefs.module.css';
import { useDisagreement } from '../crowd/beliefs/disagreement.ts';
import { openCamp, useOpenCamp } from '../crowd/beliefs/openCamp.ts';
import { OneNode, SingleRows } from './SingleRows.tsx';
import { Statements } from '../crowd/beliefs/Statements.tsx';

/**
 * The failure detection view of a large cluster. It shows groups of nodes with the same view, then
 * the individual nodes of one group, then details for the selected node.
 */
export function CrowdBeliefs() {
  const t = useT();
  const now = useDisagreement();
  const nameOf = useNameOf();
  const selected = useSelection((selection) => selection.node);
  const open = useOpenCamp(now?.camps.length ?? 0);
  const chart = useRef<HTMLDivElement>(null);
  if (now === null) return <EmptyState>{t('beliefs.waiting')}</EmptyState>;
  const { crowd, camps, observers, beliefs } = now;
  const gone = crowd.cards.length - observers.length;
  return (
    <section className={styles.whole} aria-label={t('beliefs.title')}>
      <header>
        <h2>{t('beliefs.whoWhom')}</h2>
        <SaveChart
          name="beliefs"
          title={t('beliefs.title')}
          chart={chart}
          rows={() => differingRows(beliefs, crowd.cards.length, observers, nameOf)}
        />
      </header>
      <div ref={chart} className={styles.chart}>
        <LabelledArea now={now} />
        <div className={styles.camps}>
          {camps.map((camp, place) => (
            <Statements
              key={camp.nodes[0]}
              crowd={crowd}
              camp={camp}
              isOpen={place === open}
              onOpen={() => openCamp(place)}
            />
          ))}
          {gone > 0 && <p>{t('beliefs.notRunning', { count: gone })}</p>}
          <p>{t('beliefs.areaHint')}</p>
        </div>
      </div>
      {camps[open] !== undefined && (
        <>
          <h3>{t('beliefs.rows', { count: camps[open].nodes.length })}</h3>
          <SingleRows key={open} now={now} nodes={camps[open].nodes} />
        </>
      )}
      {selected !== null && <OneNode now={now} node={selected} />}
    </section>
  );
}
