import { useEffect } from 'react';
import { useLayout } from '../../store/layout.ts';
import { shownParts, useLesson } from '../../store/lesson/lesson.ts';
import { useEditor } from '../../store/lessonEditor/editor.ts';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { AgainDialog } from '../../views/lessonEditor/AgainDialog.tsx';
import { EditorBar } from '../../views/lessonEditor/EditorBar.tsx';
import { listenForEditorKeys } from '../../views/lessonEditor/listenForEditorKeys.ts';
import { QuestionDialog } from '../../views/lessonEditor/QuestionDialog.tsx';
import { StepHead } from '../../views/lessonEditor/StepHead.tsx';
import { StepList } from '../../views/lessonEditor/StepList.tsx';
import { StepsTrack } from '../../views/lessonEditor/StepsTrack.tsx';
import { LessonPicture } from '../../views/picture/cards/LessonPicture.tsx';
import { RunPicture } from '../../views/picture/cards/Picture.tsx';
import { FaultPalette } from '../../views/picture/faults/FaultPalette.tsx';
import { Playback } from '../../views/player/Playback.tsx';
import { useT } from '../../views/shared/language/useT.ts';
import { panel as workbench } from '../../views/workbench/console/panel.tsx';
import { Boundary, OverlayBoundary } from '../notices/Boundary.tsx';
import { NodesButton, TerminalButton } from '../panels/DockButtons.tsx';
import { useCover } from '../panels/Docks.tsx';
import { NodePanel } from '../panels/NodePanel.tsx';
import { PanelPane } from '../panels/PanelPane.tsx';
import styles from './EditorLayout.module.css';
import { StatusBar } from './StatusBar.tsx';
import { StepDrawing } from './StepDrawing.tsx';
import { useWorkspace } from '../../store/session/context.ts';

/** The page while a lesson is edited: the selected step as the learner will see it, beside all steps. */
export function EditorLayout() {
  const workspace = useWorkspace();
  const t = useT();
  const outline = useEditor(({ history }) => history?.present);
  const dialog = useEditor((editor) => editor.dialog);
  const isWorking = useEditor(({ working }) => working > 0);
  const hasWorkbench = useLayout(({ openDocks }) => openDocks.includes('console'));
  const hasNodePanel = useLayout(({ openDocks }) => openDocks.includes('nodes'));
  const cover = useCover();
  const isNarrow = useIsNarrow();
  useEffect(() => listenForEditorKeys(workspace), [workspace]);
  if (outline === undefined) return null;
  const terminal = hasWorkbench && (
    <div className={styles.workbench}>
      <PanelPane panel={workbench} />
    </div>
  );
  const track = (
    <div className={styles.player}>
      <Boundary>
        <Playback />
        <StepsTrack outline={outline} />
      </Boundary>
    </div>
  );
  const other = cover ? <PanelPane panel={cover} /> : hasNodePanel && <NodePanel />;
  return (
    <section className={styles.editor} aria-label={t('lessonEditor.label')} aria-busy={isWorking}>
      <EditorBar lesson={outline.lesson} />
      <div className={styles.columns}>
        {!isNarrow && terminal}
        <div className={styles.centre}>
          <Boundary>
            <StepHead outline={outline} headline={<StatusBar />} />
          </Boundary>
          <Stage hasWorkbench={hasWorkbench} />
        </div>
        {isNarrow && terminal}
        {isNarrow && track}
        <div className={styles.side} data-other={Boolean(other) || undefined}>
          <Boundary>{other || <StepList outline={outline} />}</Boundary>
        </div>
      </div>
      {!isNarrow && track}
      <OverlayBoundary>
        {dialog === 'question' && <QuestionDialog outline={outline} />}
        {dialog === 'again' && <AgainDialog />}
      </OverlayBoundary>
    </section>
  );
}

/** The picture, and the controls with which the author acts in the run. */
function Stage({ hasWorkbench }: { readonly hasWorkbench: boolean }) {
  const shown = useLesson(shownParts);
  const isAtStep = useEditor((editor) => editor.isAtStep);
  return (
    <>
      <div className={styles.stage}>
        <Boundary>
          {isAtStep ? (
            <LessonPicture shown={shown} drawing={<StepDrawing shown={shown} />} />
          ) : (
            <RunPicture />
          )}
        </Boundary>
      </div>
      <div className={styles.tools}>
        <Boundary>
          <FaultPalette />
          {!hasWorkbench && <TerminalButton />}
          {!hasWorkbench && <NodesButton />}
        </Boundary>
      </div>
    </>
  );
}
