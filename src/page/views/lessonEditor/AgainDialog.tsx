import { useEffect, useState } from 'react';
import { formatClock } from '../../../model/base/formatTime.ts';
import {
  DEFAULT_SERVER,
  SERVER_LABELS,
  SERVER_NAMES,
  type ServerName,
} from '../../../model/protocol/servers/serverNames.ts';
import type { SettingView } from '../../../model/protocol/SettingsView.ts';
import { momentLabel } from '../../../text/sentences/moments/momentLabel.ts';
import { useBehaviour } from '../../store/behaviourOf.ts';
import { repeatWith, rewindBefore } from '../../store/lessonEditor/again.ts';
import { openEditorDialog, useEditor } from '../../store/lessonEditor/editor.ts';
import { momentsStore } from '../../store/time/moments.ts';
import { Button } from '../../ui/Button.tsx';
import { Modal } from '../../ui/Modal.tsx';
import { mainSettings, tradeOffOf } from '../shared/labels/mainSettings.ts';
import { useT } from '../shared/language/useT.ts';
import styles from './Dialogs.module.css';
import { ProblemNote } from './ProblemNote.tsx';
import { useRun, useScopedStore, useSession, useWorkspace } from '../../store/session/context.ts';

const SERVER = 'server';

export function AgainDialog() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const { canVarySetup } = useBehaviour();
  const [settings, setSettings] = useState<readonly SettingView[] | null>(null);
  useEffect(() => {
    void session
      .ask('inspect.settings', null)
      .then((answer) => setSettings(answer.ok ? mainSettings(answer.value.settings) : []));
  }, [session]);
  return (
    <Modal
      open
      onClose={() => openEditorDialog(workspace, null)}
      title={t('lessonEditor.againTitle')}
      intro={t('lessonEditor.againIntro')}
      closeLabel={t('app.close')}
    >
      {canVarySetup && settings && <ChangeSetting settings={settings} />}
      <ProblemNote />
      <ActDifferently />
    </Modal>
  );
}

function ChangeSetting({ settings }: { readonly settings: readonly SettingView[] }) {
  const workspace = useWorkspace();
  const t = useT();
  const server = useRun(({ setup }) => setup?.server ?? DEFAULT_SERVER);
  const isWorking = useEditor(({ working }) => working > 0);
  const [name, setName] = useState(settings[0]?.name ?? SERVER);
  const [typed, setTyped] = useState<string | null>(null);
  const setting = settings.find((one) => one.name === name);
  const present = setting ? (setting.values[0]?.value ?? '') : server;
  const value = typed ?? present;
  const tradeOff = tradeOffOf(name);
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (value === present || isWorking) return;
        void repeatWith(workspace, setting ? { name, value } : { server: value as ServerName });
      }}
    >
      <h3>{t('lessonEditor.againSetting')}</h3>
      <p className={styles.note}>{t('lessonEditor.againSettingNote')}</p>
      <div className={styles.row}>
        <label className={styles.field}>
          {t('lessonEditor.setting')}
          <select
            value={name}
            onChange={({ target }) => {
              setName(target.value);
              setTyped(null);
            }}
          >
            {settings.map((one) => (
              <option key={one.name}>{one.name}</option>
            ))}
            <option value={SERVER}>{t('topbar.server')}</option>
          </select>
        </label>
        <ValueField {...{ setting, value }} onChange={setTyped} />
        <Button
          type="submit"
          look="strong"
          whyNot={value === present ? t('lessonEditor.unchanged') : null}
        >
          {t('lessonEditor.runAgain')}
        </Button>
      </div>
      {tradeOff && <small className={styles.note}>{t(tradeOff)}</small>}
    </form>
  );
}

interface ValueFieldProps {
  /** Undefined for the server. */
  readonly setting: SettingView | undefined;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function ValueField({ setting, value, onChange }: ValueFieldProps) {
  const t = useT();
  const choices = setting ? setting.choices : SERVER_NAMES;
  const isInMs = /^cluster-node-timeout$|-milliseconds$|^failover-timeout$/.test(
    setting?.name ?? '',
  );
  return (
    <label className={styles.field}>
      {t(isInMs ? 'lessonEditor.valueMs' : 'lessonEditor.value')}
      {choices ? (
        <select value={value} onChange={({ target }) => onChange(target.value)}>
          {choices.map((choice) => (
            <option key={choice} value={choice}>
              {setting ? choice : SERVER_LABELS[choice as ServerName]}
            </option>
          ))}
        </select>
      ) : (
        <input value={value} size={10} onChange={({ target }) => onChange(target.value)} />
      )}
    </label>
  );
}

function ActDifferently() {
  const workspace = useWorkspace();
  const t = useT();
  const moments = useScopedStore(momentsStore, (state) => state.moments);
  const actions = moments.filter(({ inputs }) => inputs !== undefined);
  const [chosen, setChosen] = useState(0);
  const action = actions[chosen];
  if (action === undefined) return null;
  return (
    <div className={styles.form}>
      <h3>{t('lessonEditor.againActing')}</h3>
      <p className={styles.note}>{t('lessonEditor.againActingNote')}</p>
      <div className={styles.row}>
        <label className={styles.field}>
          {t('lessonEditor.action')}
          <select value={chosen} onChange={({ target }) => setChosen(Number(target.value))}>
            {[...actions.entries()].map(([at, moment]) => (
              <option key={at} value={at}>
                {formatClock(moment.atUs, 100_000)} {momentLabel(moment, t)}
              </option>
            ))}
          </select>
        </label>
        <Button onClick={() => void rewindBefore(workspace, action)}>
          {t('lessonEditor.rewind')}
        </Button>
      </div>
    </div>
  );
}
