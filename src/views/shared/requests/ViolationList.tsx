import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useT } from '../../../i18n/useT.ts';
import { chooseViolation, useViolation } from '../../../store/application/violations.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import styles from './Requests.module.css';
import { RequestTable } from './RequestTable.tsx';

/** The requests of one violation, below the picture. */
export function ViolationList() {
  const t = useT();
  const { violation, index, listed, count } = useViolation();
  if (violation === undefined) return null;
  const { requests, requestCount } = violation;
  return (
    <div className={styles.violation} data-testid="violation">
      <div className={styles.stepper}>
        <b>{t('requests.position', { number: index + 1, total: count })}</b>
        {listed > 1 && (
          <div>
            <IconButton
              label={t('requests.previous')}
              icon={<ChevronLeft size="1.3em" />}
              onClick={() => chooseViolation((index + listed - 1) % listed)}
            />
            <IconButton
              label={t('requests.next')}
              icon={<ChevronRight size="1.3em" />}
              onClick={() => chooseViolation((index + 1) % listed)}
            />
          </div>
        )}
        {count > listed && index === listed - 1 && (
          <span>{t('requests.onlyFirst', { count: listed })}</span>
        )}
        {requestCount > requests.length && (
          <span>{t('requests.some', { count: requests.length, total: requestCount })}</span>
        )}
      </div>
      {requests.length > 0 && (
        <RequestTable key={index} label={t('requests.involved')} requests={requests} />
      )}
    </div>
  );
}
