import { useEffect, useRef } from 'react';
import { withoutApplication } from '../../../formats/setup/withoutApplication.ts';
import { useT } from '../../../i18n/useT.ts';
import { setWorkload } from '../../../store/actions.ts';
import { CLIENTS_MODES, showClients, useLayout } from '../../../store/layout.ts';
import { challengeOf, useLesson } from '../../../store/lesson/lesson.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { useRun } from '../../../store/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { TRAFFIC_BUTTON } from '../../shared/controls/useTrafficButton.ts';
import { Choices } from './controls.tsx';
import styles from './Traffic.module.css';
import { Traffic } from './Traffic.tsx';

const Program = lazyComponent(() => import('./program/Program.tsx').then((part) => part.Program));

const TITLES = { traffic: 'traffic.tab', application: 'program.title' } as const;

/** The Clients panel, which changes the traffic or runs an application. A challenge allows neither. */
export function ClientsPanel() {
  const t = useT();
  const workload = useRun(presentWorkload);
  const isLive = useRun((run) => run.isLive);
  const mode = useLayout(({ clientsMode }) => (isLive ? 'traffic' : clientsMode));
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (document.activeElement?.matches(TRAFFIC_BUTTON)) section.current?.focus();
  }, []);
  if (isInChallenge) return <EmptyState>{t('traffic.inChallenge')}</EmptyState>;
  if (workload === null) return null;
  const hasApplication = workload.application !== undefined;
  return (
    <section ref={section} className={styles.traffic} aria-label={t(TITLES[mode])} tabIndex={-1}>
      {!isLive && (
        <Choices
          label={t('program.mode')}
          hidesLabel
          values={CLIENTS_MODES}
          chosen={mode}
          nameOf={(one) => t(TITLES[one])}
          apply={showClients}
        />
      )}
      {mode === 'application' && <Program />}
      {mode === 'traffic' && hasApplication && (
        <p className={styles.size}>
          <Button onClick={() => void setWorkload(withoutApplication(workload))}>
            {t('program.backToTraffic')}
          </Button>
        </p>
      )}
      {mode === 'traffic' && (!hasApplication || workload.clients > 0) && (
        <Traffic workload={workload} />
      )}
    </section>
  );
}
