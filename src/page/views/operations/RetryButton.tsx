import { useT } from '../shared/language/useT.ts';
import type { OperationView } from '../../../model/protocol/Operation.ts';
import { startOperation } from '../../store/operations.ts';
import { Button } from '../../ui/Button.tsx';
import { useRun, useSession } from '../../store/session/context.ts';

/** Starts an interrupted operation again, which first closes any slot that it left open. */
export function RetryButton({ view }: { readonly view: OperationView }) {
  const session = useSession();
  const t = useT();
  const needsFix = useRun(
    ({ summary }) => view.transfers.length > 0 && (summary?.openSlots.length ?? 0) > 0,
  );
  const plain = view.state === 'stopped' ? 'operations.resume' : 'operations.retry';
  return (
    <Button onClick={() => void startOperation(session, view.operation)}>
      {t(needsFix ? 'operations.fix' : plain)}
    </Button>
  );
}
