import { useState, type ComponentType } from 'react';
import type { RequestError } from '../../../../model/protocol/messages.ts';
import { saveRunFile } from '../../../files/sharedRuns.ts';
import { Button } from '../../../ui/Button.tsx';
import { onDemandComponent } from '../../../ui/lazy.tsx';
import { useT } from '../../shared/language/useT.ts';
import { RunVideo, ScreenPicture } from '../export/forms.ts';
import { EmbedChoice } from './EmbedChoice.tsx';
import { FormChoice } from './FormChoice.tsx';
import { EmbedCode } from './ForSlides.tsx';
import { LinkField } from './LinkField.tsx';
import { RunOpening } from './RunOpening.tsx';
import { PasswordChoice } from '../../shared/passwords/PasswordChoice.tsx';
import styles from './ShareDialog.module.css';
import { findShownView } from './shownView.ts';
import { useSharedRun, type RunToShare } from './useSharedRun.ts';
import { HtmlFileForm } from './HtmlFileForm.tsx';
import type { FileSubject } from './htmlFile/planFile.ts';
import { LinkLimits } from './LinkLimits.tsx';
import { runFileFrom } from './shareFrom.ts';
import { assert } from '../../../../model/base/assert.ts';
import { serversInUse } from '../../../store/nodeServers.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

const RunFigure = onDemandComponent(() =>
  import('./figure/RunFigure.tsx').then((part) => part.RunFigure),
);

interface FormProps {
  readonly run: RunToShare;
  /** Switches to the HTML file. */
  readonly onFile: () => void;
}

/** The forms in which a run is shared. A new form needs a row here and the string `as_NAME`. */
const FORMS = {
  link: RunLink,
  figure: RunEmbedChoice,
  file: RunHtmlFile,
  video: pictured(RunVideo),
  picture: pictured(ScreenPicture),
} satisfies Record<string, ComponentType<FormProps>>;

export function ShareRun() {
  const t = useT();
  const [form, setForm] = useState<keyof typeof FORMS>('link');
  const { run, passwords } = useSharedRun();
  const Form = FORMS[form];
  return (
    <>
      <FormChoice forms={FORMS} value={form} onChange={setForm} />
      <PasswordChoice passwords={passwords} />
      {run === null ? (
        passwords.state !== 'asking' && <p className={styles.quiet}>{t('share.waiting')}</p>
      ) : (
        <Form run={run} onFile={() => setForm('file')} />
      )}
    </>
  );
}

/** Wraps a form that makes pictures of the run, once the run is back at the time at which it was paused. */
function pictured(Form: ComponentType<Pick<RunToShare, 'masked'>>): ComponentType<FormProps> {
  return function Pictured({ run }) {
    return run.isReady && <Form masked={run.masked} />;
  };
}

function RunLink({ run, onFile }: FormProps) {
  const workspace = useWorkspace();
  const t = useT();
  const branch = useRun(({ branches, transport }) =>
    branches.find((one) => one.id === transport.branch),
  );
  const { link, error } = run;
  if (error !== null) return <NoLink run={run} onFile={onFile} error={error} />;
  const state =
    link === ''
      ? t('share.waiting')
      : t('share.actions', { count: branch?.inputs.length ?? 0, length: link.length });
  return (
    <>
      <RunOpening run={run} />
      <LinkField link={link} note={`${state} ${t('share.paused')}`}>
        <Button disabled={link === ''} onClick={() => void saveRunFile(workspace, run.masked)}>
          {t('share.save')}
        </Button>
      </LinkField>
      <LinkLimits length={link.length} onFile={onFile} />
    </>
  );
}

function RunEmbedChoice({ run, onFile }: FormProps) {
  return (
    <EmbedChoice
      figure={run.isReady && <RunFigure masked={run.masked} />}
      onFile={onFile}
      playground={<RunEmbed run={run} onFile={onFile} />}
    />
  );
}

function RunEmbed({ run, onFile }: FormProps) {
  if (run.error !== null) return <NoLink run={run} onFile={onFile} error={run.error} />;
  return (
    <>
      <RunOpening run={run} />
      <EmbedCode link={run.link} title={run.title.trim()} panel={findShownView()} />
      <LinkLimits onFile={onFile} />
    </>
  );
}

function RunHtmlFile({ run }: FormProps) {
  const session = useSession();
  const getSubject = async (): Promise<FileSubject> => {
    const panel = findShownView();
    const { setup } = session.state;
    const inputs = session.inputs;
    const servers = serversInUse(session.state);
    const file = await runFileFrom(session, run.start, run.nowUs, run.masked);
    if (!file.ok) throw new Error(file.error.text);
    assert(setup !== null, 'a run is open');
    return { run: { setup, inputs }, text: file.value, title: run.title.trim(), panel, servers };
  };
  return (
    <>
      <RunOpening run={run} />
      <HtmlFileForm getSubject={getSubject} />
    </>
  );
}

/** Explains why no link could be created. If the run is too long for a link, it offers a file. */
function NoLink({ run, error, onFile }: FormProps & { readonly error: RequestError }) {
  const workspace = useWorkspace();
  const t = useT();
  if (error.code !== 'linkTooLong')
    return <p role="alert">{t('share.failed', { text: error.text })}</p>;
  return (
    <div className={styles.foot}>
      <span>{t('share.tooLong')}</span>
      <Button onClick={() => void saveRunFile(workspace, run.masked)}>{t('share.save')}</Button>
      <Button look="strong" onClick={onFile}>
        {t('share.toFile')}
      </Button>
    </div>
  );
}
