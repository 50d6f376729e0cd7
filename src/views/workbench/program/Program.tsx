import { useEffect } from 'react';
import { useStore } from 'zustand';
import { formatInteger } from '../../../charts/formatQuantity.ts';
import { useT } from '../../../i18n/useT.ts';
import { APPLICATION_LIMITS } from '../../../protocol/Application.ts';
import {
  describeMark,
  describeProgramError,
  describeVerdict,
  describeViolation,
} from '../../../sentences/application/applicationWords.ts';
import { useViolation } from '../../../store/application/violations.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { useRun } from '../../../store/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { Fold } from '../../../ui/Fold.tsx';
import { Slider } from '../../shared/controls/Slider.tsx';
import { RequestTable } from '../../shared/requests/RequestTable.tsx';
import { InstancesControl } from '../../sidePanel/traffic/InstancesControl.tsx';
import traffic from '../../sidePanel/traffic/Traffic.module.css';
import { chosenDraft, draftStore, followWorkload, showSource } from './drafts.ts';
import { Editor } from './Editor.tsx';
import styles from './Program.module.css';
import { ProgramChoice } from './ProgramChoice.tsx';
import { Reference } from './Reference.tsx';
import { RunButtons } from './RunButtons.tsx';

const RATES = [1, 2, 5, 10, 20, 50, 100, 200, 500, APPLICATION_LIMITS.ratePerSecond];

/** The Application part of the workbench. It shows results only beside the text that produced them. */
export function Program() {
  const t = useT();
  const state = useStore(draftStore);
  const draft = chosenDraft(state);
  const workload = useRun(presentWorkload);
  useEffect(() => {
    if (workload !== null) followWorkload(workload);
  }, [workload]);
  const { application, instances = 1 } = workload ?? {};
  const isRunning = application?.source === draft.source;
  const isApplied =
    isRunning && application.ratePerSecond === state.ratePerSecond && instances === state.instances;
  const { line, lineNote } = useMarkedLine();
  return (
    <>
      <div className={styles.program}>
        <ProgramChoice draft={draft} />
        <Editor key={draft.id} line={isRunning ? line : null} lineNote={lineNote} />
        <div className={styles.settings}>
          <Slider
            className={traffic.field}
            name={t('traffic.rate')}
            help={t('traffic.help_rate')}
            stops={RATES}
            value={state.ratePerSecond}
            format={(rate) => `${formatInteger(rate)}/s`}
            apply={(ratePerSecond) => draftStore.setState({ ratePerSecond })}
          />
          <InstancesControl
            value={state.instances}
            onChange={(count) => draftStore.setState({ instances: count })}
          />
        </div>
        <RunButtons source={draft.source} />
        {isApplied && <Status />}
        {application && !isApplied && <p className={styles.note}>{t('program.notApplied')}</p>}
      </div>
      <Reference />
      {isRunning && <LatestRequests />}
      {application && !isRunning && (
        <Button onClick={() => showSource(application.source)}>{t('program.showRunning')}</Button>
      )}
    </>
  );
}

function useMarkedLine(): { readonly line: number | null; readonly lineNote: string } {
  const t = useT();
  const error = useRun(({ summary }) => summary?.application?.error ?? null);
  const isStopped = useRun(({ summary }) => summary?.application?.phase === 'stopped');
  const { violation } = useViolation();
  if (violation === undefined || violation.line === null || isStopped)
    return {
      line: error?.line ?? null,
      lineNote: error ? describeProgramError(t, { ...error, line: null }) : '',
    };
  const { line, requests } = violation;
  const step = requests
    .flatMap(({ steps }) => steps)
    .find((one) => one.line === line && one.mark !== null);
  return { line, lineNote: step ? describeMark(t, step.mark) : describeViolation(t, violation) };
}

function Status() {
  const t = useT();
  const application = useRun(({ summary }) => summary?.application);
  if (application === undefined) return null;
  const { phase, error } = application;
  return (
    <p className={styles.note} data-testid="program-status">
      {phase === 'setup' ? t('program.inSetup') : describeVerdict(t, application)}{' '}
      {error && <span className={styles.error}>{describeProgramError(t, error)}</span>}
    </p>
  );
}

function LatestRequests() {
  const t = useT();
  const application = useRun(({ summary }) => summary?.application);
  if (application === undefined) return null;
  const { succeeded, failed, recent } = application;
  return (
    <Fold
      title={t('program.latest')}
      note={t('program.counts', { done: succeeded, errors: failed })}
    >
      <div className={styles.latest}>
        <RequestTable label={t('program.latest')} requests={recent.toReversed()} />
      </div>
    </Fold>
  );
}
