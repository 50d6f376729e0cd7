import { useState, type FormEvent } from 'react';
import { useT } from '../../../i18n/useT.ts';
import type { CountedSetup } from '../../../protocol/CountedSetup.ts';
import type { RunSetup } from '../../../protocol/RunSetup.ts';
import { openRun } from '../../../store/actions.ts';
import { countSetup } from '../../../formats/setup/countSetup.ts';
import { forgetGathered, keepGathered, useGathered } from '../../../files/importedTexts.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { parseReplay } from '../../../formats/replay/parseReplay.ts';
import { useRun } from '../../../store/run.ts';
import { runAgain } from '../../../store/compare/comparisonRunner.ts';
import { NOTHING, type Gathered } from '../../../twin/texts/gather.ts';
import { describesDeployment } from '../../../twin/plan/planOf.ts';
import { Button } from '../../../ui/Button.tsx';
import { ConfVerdict } from './ConfVerdict.tsx';
import { TextFeedbackList } from './TextFeedbackList.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import styles from './SetupDialog.module.css';
import { SetupFoot } from './SetupFoot.tsx';
import { runOf, twinRunOf, type SetupForm } from './setupForm.ts';
import { SetupParts } from './SetupParts.tsx';
import { findProblems } from './setupProblems.ts';
import { formToBegin, formToRepeat } from './setupStart.ts';
import { withTexts } from './withTexts.ts';
import { openSupported } from '../../../store/switchServer.ts';
import { templateFor } from '../../../formats/setup/labSetup.ts';

/** The dialog for a custom run: topology, settings, network, and workload or recorded traffic. */
export function SetupDialog() {
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'setup');
  const gathered = useGathered();
  const hasRun = gathered.traffic !== null || describesDeployment(gathered);
  // A text that describes no deployment gets no form, unless the form was already open.
  const [hasForm, setHasForm] = useState(false);
  const wantsForm = isOpen && (hasForm || hasRun || gathered === NOTHING);
  if (wantsForm !== hasForm) setHasForm(wantsForm);
  return (
    <Modal
      open={isOpen}
      onClose={close}
      title={t('setup.title')}
      intro={t(wantsForm ? 'setup.intro' : 'setup.introNoDeployment')}
      closeLabel={t('app.close')}
      width={832}
    >
      {wantsForm ? <SetupBody /> : <OnlyFeedback gathered={gathered} />}
    </Modal>
  );
}

function close(): void {
  forgetGathered();
  openDialog(null);
}

function OnlyFeedback({ gathered }: { readonly gathered: Gathered }) {
  const t = useT();
  const { feedback, settings, watched } = gathered;
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    close();
  };
  return (
    <form className={styles.form} onSubmit={onSubmit}>
      <TextFeedbackList feedback={feedback} />
      {[...settings, ...(watched ? [watched] : [])].map(({ source, conf }) => (
        <ConfVerdict key={source} conf={conf} />
      ))}
      <footer className={styles.foot}>
        <Button type="submit">{t('setup.dismiss')}</Button>
      </footer>
    </form>
  );
}

function SetupBody() {
  const opened = useRun((run) => run.setup);
  const setup = opened && countSetup(templateFor(opened));
  const [form, setForm] = useState<SetupForm | null>(setup && formToBegin(setup));
  // Whether the commands to replay failed to parse. If so, the run must not start, because the
  // commands would be dropped silently.
  const [isReplayWrong, setReplayWrong] = useState(false);
  const change = (part: Partial<SetupForm>) => setForm((now) => now && { ...now, ...part });
  const onReplay = (replay: SetupForm['replay'], isWrong: boolean): void => {
    change({ replay });
    setReplayWrong(isWrong);
  };
  const gathered = useGathered();
  const [taken, setTaken] = useState(NOTHING);
  const [parsed, setParsed] = useState<ReturnType<typeof parseReplay> | null>(null);
  // If the user imports configuration or command output while the form is open, merge it into the
  // form and keep what the user has typed.
  if (taken !== gathered) {
    setTaken(gathered);
    setForm(form && withTexts(form, gathered, taken));
    takeTraffic(gathered, taken);
  }
  function takeTraffic({ traffic }: Gathered, before: Gathered): void {
    if (traffic === before.traffic) return;
    const read = traffic === null ? null : parseReplay(traffic.text);
    setParsed(read);
    onReplay(read?.ok ? read.value.commands : null, read?.ok === false);
  }
  if (!form || !setup) return null;
  // If the engine rejects the setup, the form stays open for correction.
  const start = async (
    open: (setup: CountedSetup | RunSetup) => Promise<boolean>,
    wanted = form,
  ): Promise<void> => {
    if (findProblems(form).length > 0 || isReplayWrong) return;
    if (await openSupported(runOf(wanted), open)) keepGathered();
  };
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    const own = twinRunOf(form);
    void start((next) => openRun(next, own?.inputs, own?.atUs));
  };
  return (
    <form className={styles.form} onSubmit={onSubmit}>
      <SetupParts {...{ form, parsed, gathered, onReplay }} onChange={change} />
      <SetupFoot
        {...{ form, setup, isReplayWrong }}
        onChange={change}
        onRepeat={() => void start(runAgain, formToRepeat(form, setup))}
        onClose={close}
      />
    </form>
  );
}
