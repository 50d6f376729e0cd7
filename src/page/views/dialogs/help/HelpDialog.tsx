import { version } from '../../../../../package.json';
import { useT } from '../../shared/language/useT.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import {
  MOTIONS,
  setLetterKeys,
  setMotion,
  useSettings,
  type Motion,
} from '../../../store/settings.ts';
import { Button } from '../../../ui/Button.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';
import styles from './HelpDialog.module.css';
import { useDocuments } from '../../shared/labels/useDocuments.ts';
import { KeyList } from './KeyList.tsx';
import { LegendList } from '../../picture/legend/Legend.tsx';
import { serversInUse } from '../../../store/nodeServers.ts';
import { serverVersion } from '../../../../model/formats/settings/serverFacts.ts';
import { useRun } from '../../../store/session/context.ts';

/**
 * The help dialog. It explains the page's symbols and keyboard shortcuts, and the ways in
 * which the simulation simplifies Redis.
 */
export function HelpDialog({ panels }: { readonly panels: readonly Panel[] }) {
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'help');
  const server = useRun((run) => serversInUse(run).map(serverVersion).join(' / '));
  return (
    <Modal
      open={isOpen}
      onClose={() => openDialog(null)}
      title={t('help.title')}
      intro={t('help.what', { server })}
      closeLabel={t('app.close')}
      width={880}
    >
      <ManualLinks />
      <div className={styles.columns}>
        <section>
          <h3 className={styles.title}>{t('help.marks')}</h3>
          <LegendList />
          <h3 className={styles.title}>{t('help.simplified')}</h3>
          <p className={styles.quiet}>{t('help.simplifiedText')}</p>
          <Button className={styles.accuracy} onClick={() => openDialog('accuracy')}>
            {t('accuracy.title')}
          </Button>
        </section>
        <section>
          <KeyList panels={panels} />
          <Preferences />
        </section>
      </div>
    </Modal>
  );
}

/** The links open another tab, so that the run continues. */
function ManualLinks() {
  const t = useT();
  const documents = useDocuments();
  const engineVersion = useRun((run) => run.engineVersion);
  return (
    <p className={styles.reading}>
      {documents.map(({ name, href }) => (
        <a key={href} href={href} target="_blank">
          {name}
        </a>
      ))}
      <span className={styles.version}>{t('help.version', { version, engineVersion })}</span>
    </p>
  );
}

function Preferences() {
  const t = useT();
  const motion = useSettings((settings) => settings.motion);
  const hasLetterKeys = useSettings((settings) => settings.hasLetterKeys);
  return (
    <div className={styles.preferences}>
      <label>
        <input
          type="checkbox"
          checked={hasLetterKeys}
          onChange={(event) => setLetterKeys(event.target.checked)}
        />
        {t('help.keysOn')}
      </label>
      <label>
        {t('help.motion')}
        <select value={motion} onChange={(event) => setMotion(event.target.value as Motion)}>
          {MOTIONS.map((one) => (
            <option key={one} value={one}>
              {t(`help.motion_${one}`)}
            </option>
          ))}
        </select>
      </label>
    </div>
  );
}
