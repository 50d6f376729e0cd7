import { useMemo, useState, type FormEvent } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { CountedSetup } from '../../../../model/protocol/CountedSetup.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { openRun } from '../../../store/actions.ts';
import { countSetup } from '../../../../model/formats/setup/countSetup.ts';
import { forgetTraffic, useImportedTraffic } from '../../../files/importedTraffic.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { parseReplay } from '../../../../model/formats/replay/parseReplay.ts';
import { runAgain } from '../../../store/compare/comparisonRunner.ts';
import { Modal } from '../../../ui/Modal.tsx';
import styles from './SetupDialog.module.css';
import { SetupFoot } from './SetupFoot.tsx';
import { runOf, type SetupForm } from './setupForm.ts';
import { SetupParts } from './SetupParts.tsx';
import { findProblems } from './setupProblems.ts';
import { formToBegin, formToRepeat } from './setupStart.ts';
import { openSupported } from '../../../store/switchServer.ts';
import { templateFor } from '../../../../model/formats/setup/labSetup.ts';
import { useRun, useWorkspace } from '../../../store/session/context.ts';

/** The dialog for a custom run: topology, settings, network, and workload or recorded traffic. */
export function SetupDialog() {
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'setup');
  return (
    <Modal
      open={isOpen}
      onClose={close}
      title={t('setup.title')}
      intro={t('setup.intro')}
      closeLabel={t('app.close')}
      width={832}
    >
      <SetupBody />
    </Modal>
  );
}

function close(): void {
  forgetTraffic();
  openDialog(null);
}

function SetupBody() {
  const workspace = useWorkspace();
  const opened = useRun((run) => run.setup);
  const setup = opened && countSetup(templateFor(opened));
  const [form, setForm] = useState<SetupForm | null>(setup && formToBegin(setup));
  const change = (part: Partial<SetupForm>) => setForm((now) => now && { ...now, ...part });
  const traffic = useImportedTraffic();
  const parsed = useMemo(() => (traffic === null ? null : parseReplay(traffic)), [traffic]);
  // If the commands cannot be parsed, the run must not start, because they would be dropped silently.
  const isReplayWrong = parsed?.ok === false;
  const [taken, setTaken] = useState<typeof parsed>(null);
  if (taken !== parsed) {
    setTaken(parsed);
    change({ replay: parsed?.ok ? parsed.value.commands : null });
  }
  if (!form || !setup) return null;
  // If the engine rejects the setup, the form stays open for correction.
  const start = async (
    open: (setup: CountedSetup | RunSetup) => Promise<boolean>,
    wanted = form,
  ): Promise<void> => {
    if (findProblems(form).length > 0 || isReplayWrong) return;
    if (await openSupported(workspace, runOf(wanted), open)) close();
  };
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    void start((wanted) => openRun(workspace, wanted));
  };
  return (
    <form className={styles.form} onSubmit={onSubmit}>
      <SetupParts {...{ form, parsed }} onChange={change} />
      <SetupFoot
        {...{ form, setup, isReplayWrong }}
        onChange={change}
        onRepeat={() =>
          void start((wanted) => runAgain(workspace, wanted), formToRepeat(form, setup))
        }
        onClose={close}
      />
    </form>
  );
}
