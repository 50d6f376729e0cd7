import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useT } from '../language/useT.ts';
import { describeBacklog } from '../../../../text/sentences/application/applicationWords.ts';
import { chooseViolation, useViolation } from '../../../store/application/violations.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import styles from './Requests.module.css';
import { RequestTable } from './RequestTable.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

/** The steps of one violation. */
export function ViolationList() {
  const session = useSession();
  const t = useT();
  const { violation, index, listed, count } = useViolation();
  if (violation === undefined) return null;
  const { requests, requestCount } = violation;
  return (
    <div className={styles.violation} data-testid="violation">
      <div className={styles.stepper}>
        {count > 1 && <b>{t('requests.position', { number: index + 1, total: count })}</b>}
        {listed > 1 && (
          <div>
            <IconButton
              label={t('requests.previous')}
              icon={<ChevronLeft size="1.3em" />}
              onClick={() => chooseViolation(session, (index + listed - 1) % listed)}
            />
            <IconButton
              label={t('requests.next')}
              icon={<ChevronRight size="1.3em" />}
              onClick={() => chooseViolation(session, (index + 1) % listed)}
            />
          </div>
        )}
        {count > listed && index === listed - 1 && (
          <span>{t('requests.onlyFirst', { count: listed })}</span>
        )}
        {requestCount > requests.length && (
          <span>{t('requests.some', { count: requests.length, total: requestCount })}</span>
        )}
        {violation.isFinal && <Backlogs />}
      </div>
      {requests.length > 0 && (
        <RequestTable
          key={index}
          label={t('requests.involved')}
          requests={requests}
          markedStep={violation.step}
        />
      )}
    </div>
  );
}

/** The jobs that were left when the application finished. */
function Backlogs() {
  const t = useT();
  const application = useRun(({ summary }) => summary?.application);
  if (application?.phase !== 'finished') return null;
  return application.backlogs
    .filter(({ count }) => count > 0)
    .map((one) => describeBacklog(t, one))
    .join(' ');
}
