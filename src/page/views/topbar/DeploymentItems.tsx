import { chooseRunFile } from '../../files/openJson.ts';
import { saveRunFile } from '../../files/sharedRuns.ts';
import { openDialog, showSettings, showTraffic } from '../../store/layout.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { DropHead, DropItem, DropRule, DropSub } from '../../ui/DropMenu.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { useT } from '../shared/language/useT.ts';
import { NewItems } from './NewItems.tsx';
import { ServerItems } from './ServerItems.tsx';
import { useRun, useWorkspace } from '../../store/session/context.ts';

/** The items of the deployment's menu. An exercise keeps its server and its settings. */
export function DeploymentItems() {
  const workspace = useWorkspace();
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const isInExercise = useLesson(isLessonOpen);
  const panel = useIsNarrow() ? 'main' : 'node-panel';
  const settings = !isInExercise && (
    <>
      {isLive ? <DropHead>{t('topbar.serverOfBridge')}</DropHead> : <ServerItems />}
      <DropItem leadsTo={panel} onSelect={showSettings}>
        {t('settings.tab')}
      </DropItem>
      <DropItem leadsTo={panel} onSelect={showTraffic}>
        {t('traffic.tab')}
      </DropItem>
    </>
  );
  if (isLive) return settings;
  return (
    <>
      <DropSub title={t('topbar.new')}>
        <NewItems />
      </DropSub>
      {settings}
      <DropRule />
      <DropItem onSelect={() => openDialog('savedRuns')}>{t('topbar.savedRuns')}…</DropItem>
      <DropItem onSelect={() => chooseRunFile(workspace)}>{t('topbar.openFile')}</DropItem>
      <DropItem onSelect={() => void saveRunFile(workspace)}>{t('topbar.saveFile')}</DropItem>
    </>
  );
}
