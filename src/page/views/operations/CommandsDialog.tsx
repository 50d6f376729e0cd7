import { listUnfinishedOperations } from '../../../analysis/runs/headline/operationReport.ts';
import { scriptBranch } from '../../../model/formats/runs/scriptBranch.ts';
import { useT } from '../shared/language/useT.ts';
import type { OperationView } from '../../../model/protocol/Operation.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { describeOperation } from '../../../text/sentences/headline/operationWords.ts';
import { copyText } from '../../store/clipboard.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { stopOperation } from '../../store/operations.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { runScriptBranch } from '../../store/terminal/runScriptBranch.ts';
import { offersUndo } from '../../store/undo/offersUndo.ts';
import { Button } from '../../ui/Button.tsx';
import { Modal } from '../../ui/Modal.tsx';
import { formatScript } from './formatScript.ts';
import styles from './Operations.module.css';
import { describeInterruption, withoutScriptFunctions } from './operationText.ts';
import { RetryButton } from './RetryButton.tsx';
import { useSession } from '../../store/session/context.ts';

interface CommandsDialogProps {
  readonly summary: RunSummary | null;
  readonly onClose: () => void;
}

/** Lists the run's recent operations with their commands, the newest first. */
export function CommandsDialog({ summary, onClose }: CommandsDialogProps) {
  const t = useT();
  const unfinished = listUnfinishedOperations(summary);
  return (
    <Modal
      open
      onClose={onClose}
      title={t('operations.allCommands')}
      intro={t('operations.intro')}
      closeLabel={t('operations.close')}
      width={920}
    >
      {summary?.operations?.toReversed().map((view) => (
        <Entry key={view.id} view={view} canRetry={unfinished.includes(view)} onClose={onClose} />
      ))}
    </Modal>
  );
}

interface EntryProps extends Pick<CommandsDialogProps, 'onClose'> {
  readonly view: OperationView;
  readonly canRetry: boolean;
}

function Entry({ view, canRetry, onClose }: EntryProps) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const { id, state, failure, command } = view;
  const { opening, steps, closing } = formatScript(view, nameOf, t);
  const script = opening + steps + closing;
  const canRun = steps !== '' && offersUndo(session) && EMBEDDING === null;
  const branch = canRun ? scriptBranch(session.inputs, view, script) : null;
  return (
    <section className={styles.entry}>
      <header>
        <p>{(canRetry ? describeInterruption : describeOperation)(view, nameOf, t)}</p>
        {canRetry && <RetryButton view={view} />}
        {state === 'queued' && (
          <Button onClick={() => void stopOperation(session, id)}>{t('headline.cancel')}</Button>
        )}
        {steps !== '' && (
          <Button onClick={() => void copyText(script)}>{t('operations.copy')}</Button>
        )}
        {branch && (
          <Button
            title={t('operations.aboutRun')}
            onClick={() => {
              onClose();
              void runScriptBranch(session, branch);
            }}
          >
            {t('operations.run')}
          </Button>
        )}
      </header>
      {failure !== null && command !== '' && (
        <pre data-failed>{`$ ${withoutScriptFunctions(command)}\n${failure.text}`}</pre>
      )}
      {steps !== '' && (
        <>
          <pre>{steps}</pre>
          <details>
            <summary>{t('operations.wholeScript')}</summary>
            <pre>{script}</pre>
          </details>
        </>
      )}
    </section>
  );
}
