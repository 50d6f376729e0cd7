import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { hasLessonLayout, useLesson } from '../../../store/lesson/lesson.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { Board, BoardSection } from '../../../ui/Board.tsx';
import { NextNews } from '../../picture/mesh/panel/NextNews.tsx';
import { RunMesh } from '../../picture/mesh/RunMesh.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { EventFeed } from './EventFeed.tsx';
import { Opinions } from './Opinions.tsx';
import { Choice, Ranking } from './Ranking.tsx';
import { listMasterNames, readMonitored } from './readSteps.ts';
import styles from './Sentinels.module.css';
import { Steps } from './Steps.tsx';
import { useRun } from '../../../store/session/context.ts';

const AUTOMATIC = -1;

/** Answers "How far is the failover?" for one monitored master. */
export function Sentinels() {
  const t = useT();
  const nameOf = useNameOf();
  const summary = useRun((run) => run.summary);
  const [wantedName, setName] = useState('');
  const [wanted, setWanted] = useState(AUTOMATIC);
  // A lesson has its own picture beside this panel.
  const isInLesson = useLesson(hasLessonLayout);
  const hasMesh = !useIsLargeCluster() && !isInLesson;
  if (summary === null) return null;
  const names = listMasterNames(summary);
  const name = names.includes(wantedName) ? wantedName : (names[0] ?? '');
  const monitored = readMonitored(summary, name, wanted);
  const { view, views, failover } = monitored;
  const chosen = view?.node === wanted ? wanted : AUTOMATIC;
  const controls = (
    <>
      {names.length > 1 && (
        <select
          aria-label={t('sentinels.master')}
          value={name}
          onChange={({ target }) => setName(target.value)}
        >
          {names.toSorted().map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      )}
      {view && (
        <span className={styles.note}>{t('sentinels.seenBy', { name: nameOf(view.node) })}</span>
      )}
      <select
        aria-label={t('sentinels.whose')}
        value={chosen}
        onChange={({ target }) => setWanted(Number(target.value))}
      >
        <option value={AUTOMATIC}>{t('sentinels.automatic')}</option>
        {views.map(({ node }) => (
          <option key={node} value={node}>
            {nameOf(node)}
          </option>
        ))}
      </select>
    </>
  );
  const ranking = view && <Ranking view={view} />;
  const choice = failover?.choice && <Choice failover={failover} choice={failover.choice} />;
  // The mesh's panel is there before the choice too, so that the nodes keep their places.
  const mesh = hasMesh && (
    <RunMesh controls={<NextNews />} pinned={choice}>
      {!choice && ranking}
    </RunMesh>
  );
  return (
    <Board label={t('sentinels.tab')} top={mesh}>
      <BoardSection title={t('sentinels.question')} controls={controls} isWide>
        <Steps monitored={monitored} />
      </BoardSection>
      {!hasMesh && choice}
      {(!hasMesh || choice) && ranking}
      <EventFeed master={name} sentinel={chosen} />
      {view && <Opinions views={views} />}
    </Board>
  );
}
