import { Ellipsis } from 'lucide-react';
import { useT } from '../shared/language/useT.ts';
import { openRun, randomSeed } from '../../store/actions.ts';
import { canOpenStart, openDialog, setPresenting, showSettings } from '../../store/layout.ts';
import { editedLessonStore } from '../../store/lessonEditor/editedLesson.ts';
import { loadEditor } from '../../store/lessonEditor/loadEditor.ts';
import { openLearn, QUESTIONS_PAGE } from '../../store/learn.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { setLanguage, setTheme, THEMES, useSettings } from '../../store/settings.ts';
import { DropHead, DropItem, DropMenu, DropRule } from '../../ui/DropMenu.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { BranchItems } from './BranchMenu.tsx';
import { DocumentItems } from './DocumentItems.tsx';
import { DeploymentItems } from './DeploymentMenu.tsx';
import { UndoItems } from '../shared/undo/lazyUndo.ts';
import { useHasTopBar } from '../shared/runData/useHasTopBar.ts';
import { HTML_FILE } from '../../store/htmlFile.ts';
import { useRun, useSession, useWorkspace } from '../../store/session/context.ts';
import { openPlace, usePlace } from '../../store/places.ts';

interface MoreMenuProps {
  readonly isNarrow: boolean;
  /** Whether the bar has no room even for the search's icon. */
  readonly hasSearch?: boolean;
}

/**
 * The overflow menu: seed, branches, help, the guide and the manual, language and theme. On a phone it also holds
 * the items that do not fit in the bar.
 */
export function MoreMenu({ isNarrow, hasSearch }: MoreMenuProps) {
  const t = useT();
  return (
    <DropMenu look="quiet" label={t('topbar.more')} trigger={<Ellipsis size={16} aria-hidden />}>
      <RunItems isNarrow={isNarrow} />
      {hasSearch && HTML_FILE === null && (
        <DropItem onSelect={() => openDialog('palette')}>{t('topbar.search')}</DropItem>
      )}
      <DropItem keys="?" onSelect={() => openDialog('help')}>
        {t('topbar.help')}
      </DropItem>
      <DocumentItems />
      <DropRule />
      <SettingItems />
    </DropMenu>
  );
}

function RunItems({ isNarrow }: { readonly isNarrow: boolean }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const setup = useRun((run) => run.setup);
  const isLive = useRun((run) => run.isLive);
  const hasBranches = useRun((run) => run.branches.length > 1);
  const isInExercise = useLesson(isLessonOpen);
  const isInPlay = usePlace() === 'play';
  const hasTopBar = useHasTopBar();
  const seed = t('topbar.seed', { seed: setup?.seed });
  if (!isInPlay) return isNarrow && <PlaceItems />;
  if (isLive)
    return (
      <>
        <DropHead>{seed}</DropHead>
        <DropItem onSelect={downloadWorkload}>{t('live.save')}</DropItem>
        {/* A live run cannot be shared, and Share has the button that presents a run. */}
        {!isNarrow && (
          <DropItem keys="Z" leadsTo="main" onSelect={() => setPresenting(true)}>
            {t('topbar.present')}
          </DropItem>
        )}
      </>
    );
  return (
    <>
      {isNarrow && HTML_FILE === null && (
        <>
          <PlaceItems />
          <DropItem onSelect={() => openDialog('share')}>{t('topbar.share')}</DropItem>
          <DropRule />
          {!hasTopBar && canOpenStart(session) && <DeploymentItems />}
          {hasBranches && <BranchItems />}
        </>
      )}
      {hasTopBar && !isInExercise && <DeploymentSettingsItem />}
      <EditCopyItem />
      <UndoItems />
      {!isInExercise && (
        <DropItem
          note={seed}
          leadsTo="main"
          onSelect={() => setup && void openRun(workspace, { ...setup, seed: randomSeed() })}
        >
          <span title={t('topbar.seedWhy')}>{t('topbar.newSeed')}</span>
        </DropItem>
      )}
    </>
  );
}

/** The places for which a phone's bar and an exercise's bar have no room. */
function PlaceItems() {
  const session = useSession();
  const t = useT();
  const isInExercise = useLesson(isLessonOpen);
  return (
    <>
      {canOpenStart(session) && (
        <DropItem onSelect={() => openLearn(QUESTIONS_PAGE)}>{t('topbar.place_learn')}</DropItem>
      )}
      {canOpenStart(session) && !isInExercise && (
        <DropItem onSelect={() => openPlace('runs')}>{t('topbar.place_runs')}</DropItem>
      )}
      <DropItem onSelect={() => openPlace('test')}>{t('topbar.place_test')}</DropItem>
    </>
  );
}

/** The deployment menu has the same item, but new users look for the settings here first. */
function DeploymentSettingsItem() {
  const t = useT();
  return (
    <DropItem leadsTo={useIsNarrow() ? 'main' : 'node-panel'} onSelect={showSettings}>
      {t('settings.tab')}
    </DropItem>
  );
}

function EditCopyItem() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const lesson = useLesson(({ state }) => state?.lesson);
  if (lesson === undefined || lesson.challenge !== undefined || !canOpenStart(session)) return null;
  const isDraft = editedLessonStore.get(workspace).lesson === lesson;
  return (
    <DropItem onSelect={() => loadEditor((editor) => editor.editLesson(workspace, lesson))}>
      {t(isDraft ? 'lessonEditor.edit' : 'lessonEditor.editCopy')}
    </DropItem>
  );
}

function SettingItems() {
  const t = useT();
  const { theme, language } = useSettings((settings) => settings);
  const other = language === 'en' ? 'zh-CN' : 'en';
  return (
    <>
      {HTML_FILE === null && (
        <>
          <DropItem onSelect={() => setLanguage(other)}>
            <span lang={other}>{t('topbar.language')}</span>
          </DropItem>
          <DropRule />
        </>
      )}
      <DropHead>{t('topbar.theme')}</DropHead>
      {THEMES.map((one) => (
        <DropItem key={one} isChosen={one === theme} onSelect={() => setTheme(one)}>
          {t(`topbar.theme_${one}`)}
        </DropItem>
      ))}
    </>
  );
}

/**
 * Downloads the commands that real clients have sent to the simulation. The local server that hosts
 * the simulation serves them as `workload.txt`, next to the page.
 */
function downloadWorkload(): void {
  const anchor = document.createElement('a');
  anchor.href = `workload.txt${location.search}`;
  anchor.download = 'workload.txt';
  anchor.click();
}
