import { useState } from 'react';
import { findFirstAction } from '../../../analysis/applicationRuns.ts';
import { InputError } from '../../../formats/InputError.ts';
import { useT } from '../../../i18n/useT.ts';
import { APPLICATION_LIMITS } from '../../../protocol/Application.ts';
import { inputsOfBranch, useRun, isLabRun } from '../../../store/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { describeInputError } from '../../shared/labels/describeInputError.ts';
import { BreakButton, BreakResult } from './breaking/Breaking.tsx';
import { tryToBreak } from './breaking/tryToBreak.ts';
import styles from './Program.module.css';
import { runDraft } from './runDraft.ts';

export function RunButtons({ source }: { readonly source: string }) {
  const t = useT();
  const isLab = useRun(isLabRun);
  const hasFaults = useRun(() => !isLab && findFirstAction(inputsOfBranch()) !== undefined);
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
        <Button look="strong" onClick={() => report(runDraft(hasFaults))}>
          {t(hasFaults ? 'program.runAgain' : 'program.run')}
        </Button>
        {hasFaults && (
          <Button onClick={() => report(runDraft(false))}>{t('program.runWithout')}</Button>
        )}
        {!isLab && <BreakButton start={() => report(tryToBreak())} />}
      </div>
      <BreakResult />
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
