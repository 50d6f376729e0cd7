import { useEffect, useRef } from 'react';
import { withoutApplication } from '../../../../model/formats/setup/withoutApplication.ts';
import { useT } from '../../shared/language/useT.ts';
import { setWorkload } from '../../../store/actions.ts';
import { showWorkbench } from '../../../store/layout.ts';
import { challengeOf, useLesson } from '../../../store/lesson/lesson.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { Button } from '../../../ui/Button.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { TRAFFIC_BUTTON } from '../../shared/controls/useTrafficButton.ts';
import styles from './Traffic.module.css';
import { Traffic } from './Traffic.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

/** The Clients panel, which changes the traffic or leads to an application. A challenge allows neither. */
export function ClientsPanel() {
  const session = useSession();
  const t = useT();
  const workload = useRun(() => presentWorkload(session));
  const isLive = useRun((run) => run.isLive);
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (document.activeElement?.matches(TRAFFIC_BUTTON)) section.current?.focus();
  }, []);
  if (isInChallenge) return <EmptyState>{t('traffic.inChallenge')}</EmptyState>;
  if (workload === null) return null;
  const hasApplication = workload.application !== undefined;
  return (
    <section ref={section} className={styles.traffic} aria-label={t('traffic.tab')} tabIndex={-1}>
      {!isLive && (
        <p className={styles.application}>
          <Button onClick={() => showWorkbench(session, 'application')}>
            {t(hasApplication ? 'program.edit' : 'program.write')}
          </Button>
          {hasApplication && (
            <Button onClick={() => void setWorkload(session, withoutApplication(workload))}>
              {t('program.backToTraffic')}
            </Button>
          )}
        </p>
      )}
      {(!hasApplication || workload.clients > 0) && <Traffic workload={workload} />}
    </section>
  );
}
