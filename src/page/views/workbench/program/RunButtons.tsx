import { useState } from 'react';
import { useStore } from 'zustand';
import { findFirstAction } from '../../../../analysis/runs/applicationRuns.ts';
import { InputError } from '../../../../model/formats/InputError.ts';
import { useT } from '../../shared/language/useT.ts';
import { APPLICATION_LIMITS } from '../../../../model/protocol/Application.ts';
import { INSTANCES_MAX } from '../../../../model/protocol/limits.ts';
import { finishAndCheck } from '../../../store/application/finishAndCheck.ts';
import { useBehaviour } from '../../../store/behaviourOf.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem } from '../../../ui/DropMenu.tsx';
import { describeInputError } from '../../shared/labels/describeInputError.ts';
import { BreakButton } from './breaking/Breaking.tsx';
import { tryToBreak } from './breaking/tryToBreak.ts';
import { ChoiceMenu } from './ChoiceMenu.tsx';
import { draftStore } from './drafts.ts';
import styles from './Program.module.css';
import { runDraft } from './runDraft.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

const LOADS = {
  ratePerSecond: [1, 2, 5, 10, 20, 50, 100, 200, 500, APPLICATION_LIMITS.ratePerSecond],
  instances: Array.from({ length: INSTANCES_MAX }, (_, at) => at + 1),
};

interface RunButtonsProps {
  readonly source: string;
  readonly isRunning: boolean;
}

export function RunButtons({ source, isRunning }: RunButtonsProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const { canVarySetup } = useBehaviour();
  const hasFaults = useRun(() => {
    const first = findFirstAction(session.inputs);
    return canVarySetup && first !== undefined && first.input.type !== 'application.finish';
  });
  const [error, setError] = useState<InputError['refusal'] | null>(null);
  const chars = APPLICATION_LIMITS.sourceChars;
  const report = (started: Promise<void>): void => {
    setError(null);
    started.catch((thrown: unknown) => {
      if (!(thrown instanceof InputError)) throw thrown;
      setError(thrown.refusal);
    });
  };
  if (source.length > chars)
    return (
      <p className={styles.error} role="alert">
        {t('program.tooLong', { chars })}
      </p>
    );
  return (
    <>
      <div className={styles.row}>
        {canVarySetup && <BreakButton start={() => report(tryToBreak(workspace))} />}
        {hasFaults ? (
          <ChoiceMenu look="plain" trigger={t('program.run')}>
            <DropItem onSelect={() => report(runDraft(workspace, true))}>
              {t('program.runAgain')}
            </DropItem>
            <DropItem onSelect={() => report(runDraft(workspace, false))}>
              {t('program.runWithout')}
            </DropItem>
          </ChoiceMenu>
        ) : (
          <Button onClick={() => report(runDraft(workspace, false))}>{t('program.run')}</Button>
        )}
        <FinishButton isRunning={isRunning} />
        <div className={styles.load}>
          <LoadMenu field="ratePerSecond" />
          <LoadMenu field="instances" />
        </div>
      </div>
      {error && (
        <p className={styles.error} role="alert">
          {error.code === 'otherTopology'
            ? t('compare.error_otherTopology', error.params)
            : describeInputError(error)}
        </p>
      )}
    </>
  );
}

function FinishButton({ isRunning }: Pick<RunButtonsProps, 'isRunning'>) {
  const session = useSession();
  const t = useT();
  const [isBusy, setBusy] = useState(false);
  const phase = useRun(({ summary }) => summary?.application?.phase);
  const canFinish = isRunning && (phase === 'running' || phase === 'finishing');
  const finish = (): void => {
    if (!canFinish || isBusy) return;
    setBusy(true);
    void finishAndCheck(session).finally(() => setBusy(false));
  };
  return (
    <Button
      aria-disabled={!canFinish || isBusy}
      title={t(canFinish ? 'program.finishHelp' : 'program.runFirst')}
      onClick={finish}
    >
      {t('program.finish')}
    </Button>
  );
}

function LoadMenu({ field }: { readonly field: keyof typeof LOADS }) {
  const t = useT();
  const chosen = useStore(draftStore, (state) => state[field]);
  return (
    <ChoiceMenu trigger={t(`program.${field}`, { count: chosen })}>
      {LOADS[field].map((count) => (
        <DropItem
          key={count}
          isChosen={count === chosen}
          onSelect={() => draftStore.setState({ [field]: count })}
        >
          {t(`program.${field}`, { count })}
        </DropItem>
      ))}
    </ChoiceMenu>
  );
}
