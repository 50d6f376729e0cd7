import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { X } from 'lucide-react';
import { useState } from 'react';
import {
  findLatestOperation,
  listPendingOperations,
  listUnfinishedOperations,
} from '../../../analysis/runs/headline/operationReport.ts';
import { useT } from '../shared/language/useT.ts';
import type { OperationView } from '../../../model/protocol/Operation.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { formatOperation } from '../../../text/sentences/headline/operationWords.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { CommandsDialog } from './CommandsDialog.tsx';
import styles from './Operations.module.css';
import { abbreviateCommand, describeInterruption, findMainCommand } from './operationText.ts';
import { RetryButton } from './RetryButton.tsx';
import { useRun } from '../../store/session/context.ts';

/** An ID is used again after an undo, so the end time is part of the key. */
function keyOf({ id, endedAtUs }: OperationView): string {
  return `${id}/${endedAtUs}`;
}

/** A finished operation gives its room back to the picture when a master fails. */
function chooseShown(
  summary: RunSummary | null,
  dismissed: readonly string[],
): OperationView | undefined {
  const latest = findLatestOperation(summary);
  const isOutdated = failoversOf(summary).some(
    ({ faultAtUs }) => faultAtUs > (latest?.endedAtUs ?? 0),
  );
  return [
    ...listPendingOperations(summary),
    ...listUnfinishedOperations(summary).toReversed(),
    ...(latest === undefined || isOutdated ? [] : [latest]),
  ].find((view) => !dismissed.includes(keyOf(view)));
}

/** The line below the picture with the command that an operation is running, or with its failure. */
export function OperationBar() {
  const t = useT();
  const nameOf = useNameOf();
  const [isOpen, setOpen] = useState(false);
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const summary = useRun((run) => run.summary);
  const view = chooseShown(summary, dismissed);
  const [, ...queued] = listPendingOperations(summary);
  const isInterrupted = view?.state === 'failed' || view?.state === 'stopped';
  return (
    <>
      {view && (
        <section
          className={styles.bar}
          aria-label={t('operations.label')}
          data-state={view.state}
          data-testid="operation-bar"
        >
          {isInterrupted ? (
            <p>{describeInterruption(view, nameOf, t)}</p>
          ) : (
            <Progress view={view} />
          )}
          {queued[0] && (
            <span>
              {t('operations.queued', {
                count: queued.length,
                title: formatOperation(queued[0].operation, nameOf, t),
              })}
            </span>
          )}
          {isInterrupted && <RetryButton view={view} />}
          <Button look="quiet" onClick={() => setOpen(true)}>
            {t('operations.allCommands')}
          </Button>
          {view.endedAtUs >= 0 && (
            <IconButton
              icon={<X size={16} />}
              label={t('operations.dismiss')}
              onClick={() => setDismissed([...dismissed, keyOf(view)])}
            />
          )}
        </section>
      )}
      {isOpen && <CommandsDialog summary={summary} onClose={() => setOpen(false)} />}
    </>
  );
}

function Progress({ view }: { readonly view: OperationView }) {
  const t = useT();
  const nameOf = useNameOf();
  const { state, step, steps, waitsFor } = view;
  const place = { step: step + 1, count: steps.length, name: nameOf(waitsFor) };
  const progress = t(waitsFor < 0 ? 'operations.step' : 'operations.stepWaits', place);
  return (
    <>
      {state !== 'queued' && <span>{state === 'done' ? t('operations.done') : progress}</span>}
      <code>{abbreviateCommand(findMainCommand(view))}</code>
    </>
  );
}
