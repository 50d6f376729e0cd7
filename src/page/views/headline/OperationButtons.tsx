import { useEffect } from 'react';
import { listPendingOperations } from '../../../analysis/runs/headline/operationReport.ts';
import { useT } from '../shared/language/useT.ts';
import { stopOperation } from '../../store/operations.ts';
import { skipOperation, watchOperationSpeed } from '../../store/time/operationSpeed.ts';
import { Action } from './Action.ts';
import { useRun, useSession } from '../../store/session/context.ts';

/** The headline's buttons for a running operation. While they are mounted, a long one plays faster. */
export function OperationButtons() {
  const session = useSession();
  const t = useT();
  const id = useRun(({ summary }) => listPendingOperations(summary)[0]?.id);
  useEffect(() => watchOperationSpeed(session), [session]);
  if (id === undefined) return null;
  return (
    <>
      <Action
        rank="control"
        look="strong"
        label={t('headline.skipOperation')}
        onSelect={() => void skipOperation(session)}
      />
      <Action
        rank="extra"
        label={t('headline.stopOperation')}
        onSelect={() => void stopOperation(session, id)}
      />
    </>
  );
}
