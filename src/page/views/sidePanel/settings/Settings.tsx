import { Copy } from 'lucide-react';
import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { SettingsView } from '../../../../model/protocol/SettingsView.ts';
import { canRepeat, useBehaviour } from '../../../store/behaviourOf.ts';
import { copyText } from '../../../store/clipboard.ts';
import { compareSettings } from '../../../store/compare/compareOpenRun.ts';
import { challengeOf, useLesson } from '../../../store/lesson/lesson.ts';
import { Button } from '../../../ui/Button.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { mainSettings } from '../../shared/labels/mainSettings.ts';
import { SettingRow } from './SettingRow.tsx';
import styles from './Settings.module.css';
import { useSettingsView } from './useSettingsView.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** The settings of all nodes. A challenge hides them, because they could reveal its answer. */
export function Settings() {
  const t = useT();
  const view = useSettingsView();
  const visitId = useRun((run) => run.visitId);
  const isInChallenge = useLesson(challengeOf) !== undefined;
  if (isInChallenge) return <EmptyState>{t('settings.inChallenge')}</EmptyState>;
  return view && <SettingList key={visitId} view={view} />;
}

function SettingList({ view }: { readonly view: SettingsView }) {
  const t = useT();
  const { settingsNote } = useBehaviour();
  const [search, setSearch] = useState('');
  const [showsAll, setShowsAll] = useState(false);
  const words = search.toLowerCase().split(' ').filter(Boolean);
  const main = mainSettings(view.settings);
  const listed = showsAll || words.length > 0 ? [...new Set([...main, ...view.settings])] : main;
  const shown = listed.filter(({ name }) => words.every((word) => name.includes(word)));
  return (
    <section className={styles.settings} aria-label={t('settings.tab')}>
      <div className={styles.list}>
        <p className={styles.note}>{t(settingsNote)}</p>
        <input
          type="search"
          className={styles.search}
          placeholder={t('settings.search')}
          aria-label={t('settings.search')}
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
        {shown.map((setting) => (
          <SettingRow key={setting.name} setting={setting} />
        ))}
        {shown.length === 0 && words.length > 0 && (
          <p className={styles.note}>{t('settings.noMatch')}</p>
        )}
        {words.length === 0 && (
          <Button onClick={() => setShowsAll(!showsAll)}>
            {t(showsAll ? 'settings.showMain' : 'settings.showAll')}
          </Button>
        )}
      </div>
      <Changes view={view} />
    </section>
  );
}

function Changes({ view: { serverCommands, sentinelCommands } }: { readonly view: SettingsView }) {
  const session = useSession();
  const t = useT();
  const canCompare = useRun(canRepeat);
  const hasChanges = useRun(() =>
    session.inputs.some(({ input }) => ['setting.set', 'timeout.set'].includes(input.type)),
  );
  return (
    <div className={styles.changes}>
      <section className={styles.commands} aria-label={t('settings.commands')}>
        <Commands title={t('settings.onServers')} lines={serverCommands} />
        <Commands title={t('settings.onSentinels')} lines={sentinelCommands} />
      </section>
      {canCompare && !hasChanges && <p className={styles.note}>{t('settings.runAgainHint')}</p>}
      {canCompare && (
        <Button disabled={!hasChanges} onClick={() => compareSettings(session)}>
          {t('settings.runAgain')}
        </Button>
      )}
    </div>
  );
}

function Commands({ title, lines }: { readonly title: string; readonly lines: readonly string[] }) {
  const t = useT();
  if (lines.length === 0) return null;
  const text = lines.join('\n');
  return (
    <div className={styles.line}>
      <div>
        <p className={styles.note}>{title}</p>
        <pre>{text}</pre>
      </div>
      <IconButton
        label={t('settings.copy')}
        icon={<Copy size={14} />}
        onClick={() => void copyText(text)}
      />
    </div>
  );
}
