import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import {
  SERVER_LABELS,
  SERVER_NAMES,
  type ServerName,
} from '../../../../model/protocol/servers/serverNames.ts';
import type { WorldInput } from '../../../../model/protocol/WorldInput.ts';
import { formatNames } from '../../../../text/sentences/headline/formatNames.ts';
import { giveTogether } from '../../../store/actions.ts';
import { serverOfRun } from '../../../store/chosenServer.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { serversInUse } from '../../../store/nodeServers.ts';
import { useSelection } from '../../../store/selection.ts';
import { canRelaxRdbCheck, suggestedUpgrade } from '../../../store/upgradeOptions.ts';
import { Button } from '../../../ui/Button.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';
import styles from './PartitionDialog.module.css';

/** A dialog that restarts the selected nodes as another server, or starts a rolling upgrade. */
export function UpgradeDialog() {
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'upgrade');
  return (
    <Modal
      open={isOpen}
      onClose={() => openDialog(null)}
      title={t('faults.upgrade')}
      intro={t('faults.upgradeIntro')}
      closeLabel={t('app.close')}
    >
      <UpgradeForm />
    </Modal>
  );
}

function suggestedServer(session: RunSession): ServerName {
  const run = session.state;
  return suggestedUpgrade(serverOfRun(run), serversInUse(run));
}

function UpgradeForm() {
  const session = useSession();
  const t = useT();
  const [server, setServer] = useState(() => suggestedServer(session));
  return (
    <>
      <fieldset className={`${styles.side} ${styles.servers}`}>
        <legend>{t('topbar.server')}</legend>
        {SERVER_NAMES.map((name) => (
          <label key={name} className={styles.node}>
            <input
              type="radio"
              name="server"
              checked={name === server}
              onChange={() => setServer(name)}
            />
            {SERVER_LABELS[name]}
          </label>
        ))}
      </fieldset>
      <RestartSection server={server} />
      <RolloutSection server={server} />
    </>
  );
}

function RestartSection({ server }: { readonly server: ServerName }) {
  const session = useSession();
  const t = useT();
  const group = useSelection((selection) => selection.group);
  const [deletesData, setDeletesData] = useState(false);
  const [repairs, setRepairs] = useState(false);
  const names = formatNames(group, namesOf(session), t) || t('faults.selection');
  const whyNot = group.length === 0 ? t('notices.whyNot_nothingSelected') : null;
  const inputs = group.map((node): WorldInput => ({
    type: 'node.restart',
    node,
    files: deletesData ? 'dataLost' : 'kept',
    server,
    ...(repairs && { config: 'repaired' }),
  }));
  return (
    <section className={styles.now}>
      <h3>{t('faults.upgradeSelected')}</h3>
      <p className={styles.why}>{whyNot ?? t('faults.upgradeKills')}</p>
      <Option text={t('faults.deleteData')} isOn={deletesData} onChange={setDeletesData} />
      <Option text={t('faults.repairConfig')} isOn={repairs} onChange={setRepairs} />
      <div className={styles.foot}>
        <Button whyNot={whyNot} onClick={() => apply(session, inputs)}>
          {t('faults.restartAs', { names, server: SERVER_LABELS[server] })}
        </Button>
      </div>
    </section>
  );
}

const RELAXED = '--rdb-version-check relaxed';

function RolloutSection({ server }: { readonly server: ServerName }) {
  const session = useSession();
  const t = useT();
  const [failsOver, setFailsOver] = useState(true);
  const [isRelaxed, setRelaxed] = useState(false);
  const canRelax = canRelaxRdbCheck(server);
  const directives = canRelax && isRelaxed && { directives: RELAXED };
  const input: WorldInput = { type: 'rollout.start', failsOver, server, ...directives };
  return (
    <section className={styles.now}>
      <h3>{t('faults.upgradeAll')}</h3>
      <Option text={t('faults.failOverFirst')} isOn={failsOver} onChange={setFailsOver} />
      {canRelax && (
        <Option
          text={t('faults.relaxed', { flag: RELAXED })}
          isOn={isRelaxed}
          onChange={setRelaxed}
        />
      )}
      <div className={styles.foot}>
        <Button look="strong" onClick={() => apply(session, [input])}>
          {t('faults.startUpgrade', { server: SERVER_LABELS[server] })}
        </Button>
      </div>
    </section>
  );
}

interface OptionProps {
  readonly text: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

function Option({ text, isOn, onChange }: OptionProps) {
  return (
    <label className={styles.option}>
      <input type="checkbox" checked={isOn} onChange={({ target }) => onChange(target.checked)} />
      {text}
    </label>
  );
}

function apply(session: RunSession, inputs: readonly WorldInput[]): void {
  openDialog(null);
  void giveTogether(session, inputs);
}
