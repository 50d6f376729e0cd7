import { DEFAULT_DEPLOYMENTS } from '../../../model/formats/settings/defaultDeployments.ts';
import { useT } from '../shared/language/useT.ts';
import type { CountedSetup } from '../../../model/protocol/CountedSetup.ts';
import { MODES } from '../../../model/protocol/deployment.ts';
import { SANDBOXES } from '../../../content/scenarios/scenarios.ts';
import { openNewRun } from '../../store/chosenServer.ts';
import { openDialog } from '../../store/layout.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { loadEditor } from '../../store/lessonEditor/loadEditor.ts';
import { openLab } from '../../store/openLab.ts';
import { DropItem, DropSub } from '../../ui/DropMenu.tsx';
import { scenarioTitle } from '../shared/labels/scenarioTitle.ts';
import type { Workspace } from '../../store/session/session.ts';
import { useWorkspace } from '../../store/session/context.ts';

const DEFAULTS = MODES.map((mode) => DEFAULT_DEPLOYMENTS[mode]);

/** The items of the *New* menu: deployments, the empty lab and a lesson. */
export function NewItems() {
  const workspace = useWorkspace();
  const t = useT();
  const isInExercise = useLesson(isLessonOpen);
  return (
    <>
      {DEFAULTS.map((setup) => itemOf(workspace, setup))}
      <DropSub title={t('topbar.sandboxes')}>
        {SANDBOXES.filter((setup) => !DEFAULTS.includes(setup)).map((setup) =>
          itemOf(workspace, setup),
        )}
      </DropSub>
      <DropItem onSelect={() => openDialog('setup')}>{t('topbar.custom')}</DropItem>
      <DropItem leadsTo="main" onSelect={() => void openLab(workspace)}>
        {scenarioTitle('lab')}
      </DropItem>
      {!isInExercise && (
        <DropItem onSelect={() => loadEditor((editor) => editor.makeLesson(workspace))}>
          {t('lessonEditor.make')}
        </DropItem>
      )}
    </>
  );
}

function itemOf(workspace: Workspace, setup: CountedSetup) {
  return (
    <DropItem
      key={setup.scenario}
      leadsTo="main"
      onSelect={() => void openNewRun(workspace, setup)}
    >
      {scenarioTitle(setup.scenario)}
    </DropItem>
  );
}
