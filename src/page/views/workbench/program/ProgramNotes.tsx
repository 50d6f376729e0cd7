import { useStore } from 'zustand';
import { useT } from '../../shared/language/useT.ts';
import {
  describeBacklog,
  describeProgramError,
  describeUnapplied,
  describeVerdict,
} from '../../../../text/sentences/application/applicationWords.ts';
import { useWithdrawn } from '../../../store/application/useWithdrawn.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { isEdited, type Draft } from '../../../store/work/Draft.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { breakingStore } from './breaking/tryToBreak.ts';
import { draftStore, findVersion } from './drafts.ts';
import type { EditorProblem } from './editor/createEditor.ts';
import styles from './Program.module.css';
import { deploymentFor } from './runDraft.ts';
import { useRun, useScopedStore, useSession } from '../../../store/session/context.ts';

interface ProgramNotesProps {
  readonly draft: Draft;
  readonly isRunning: boolean;
  readonly problem: EditorProblem | null;
}

/** The editor's first problem, an unedited example's caveat, and the run's state. A search replaces that state. */
export function ProgramNotes({ draft, isRunning, problem }: ProgramNotesProps) {
  const session = useSession();
  const t = useT();
  const localize = useLocalized();
  const wanted = useStore(draftStore);
  const hasSearch = useScopedStore(breakingStore, ({ pool, search }) => (pool ?? search) !== null);
  const { application, instances = 1 } = useRun(() => presentWorkload(session)) ?? {};
  const deployment = useRun(({ setup }) => deploymentFor(draft.id, setup));
  const isBroken = useRun(({ summary }) => isRunning && summary?.application?.verdict === 'broken');
  const isApplied =
    isRunning &&
    application?.ratePerSecond === wanted.ratePerSecond &&
    instances === wanted.instances;
  const caveat = !isEdited(draft) && !isBroken && findVersion(draft.id)?.version.caveat;
  return (
    <>
      {caveat && <p className={styles.note}>{localize(caveat)}</p>}
      {deployment !== '' && (
        <p className={styles.note}>
          {t('program.deployment')} <code>{deployment}</code>
        </p>
      )}
      <output
        className={problem?.isError ? styles.error : styles.warning}
        data-testid="program-problem"
      >
        {problem &&
          !(problem.isError && isApplied && !hasSearch) &&
          t('application.atLine', { line: problem.line, text: problem.text })}
      </output>
      {!hasSearch && isApplied && <Status />}
      {!hasSearch && application && !isApplied && (
        <p className={styles.note}>{t('program.notApplied')}</p>
      )}
    </>
  );
}

function Status() {
  const t = useT();
  const application = useRun(({ summary }) => summary?.application);
  const withdrawn = useWithdrawn();
  if (application === undefined) return null;
  const { phase, error, backlogs } = application;
  const verdict = withdrawn ? t('requests.withdrawn') : describeVerdict(t, application);
  // While requests arrive, the backlog changes too quickly for a sentence.
  const left = backlogs.filter(({ count }) => count > 0 && phase !== 'running');
  return (
    <p className={styles.note} data-testid="program-status">
      {phase === 'setup' ? t('program.inSetup') : verdict}{' '}
      {left.map((backlog) => `${describeBacklog(t, backlog)} `)}
      {describeUnapplied(t, application.unapplied).map((sentence) => `${sentence} `)}
      {error && <span className={styles.error}>{describeProgramError(t, error)}</span>}
    </p>
  );
}
