import { Tooltip } from 'radix-ui';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useT } from '../views/shared/language/useT.ts';
import { EMBEDDING } from '../store/embedding.ts';
import { layoutOf, challengeOf, useLesson } from '../store/lesson/lesson.ts';
import { editedLessonStore } from '../store/lessonEditor/editedLesson.ts';
import { useLayout } from '../store/layout.ts';
import { lazyComponent, onDemandComponent } from '../ui/lazy.tsx';
import { useIsNarrow } from '../ui/useMedia.ts';
import { useHasTopBar } from '../views/shared/runData/useHasTopBar.ts';
import { useIsPresenting } from '../views/shared/runData/useIsPresenting.ts';
import { TopBar } from '../views/topbar/TopBar.tsx';
import styles from './App.module.css';
import { Boundary, OverlayBoundary } from './notices/Boundary.tsx';
import { CrashScreen } from './notices/CrashScreen.tsx';
import { DesktopLayout } from './layouts/DesktopLayout.tsx';
import { LaterParts } from './LaterParts.tsx';
import { LoadingScreen } from './notices/LoadingScreen.tsx';
import { MissingParts } from './notices/MissingParts.tsx';
import { PhoneLayout } from './layouts/PhoneLayout.tsx';
import { useLessonParts } from './useLessonParts.ts';
import { listenForDrops } from './drops.ts';
import { holdKeysWhileLoading } from './keyboard/holdKeysWhileLoading.ts';
import { listenForKeys } from './keyboard/shortcuts.ts';
import { hangStore } from '../store/application/blockedPrograms.ts';
import { unsavedScreensStore } from '../store/work/unsavedScreens.ts';
import { workStatusStore } from '../store/work/workStatus.ts';
import { HTML_FILE } from '../store/htmlFile.ts';
import { useRun, useScopedStore, useWorkspace } from '../store/session/context.ts';
import { usePlace } from '../store/places.ts';

const CrashNotice = lazyComponent(() =>
  import('./notices/CrashNotice.tsx').then((part) => part.CrashNotice),
);
const HangNotice = lazyComponent(
  () => import('./notices/HangNotice.tsx').then((part) => part.HangNotice),
  function useIsNeeded() {
    return useStore(hangStore, ({ notice, stop }) => notice !== null || stop !== null);
  },
);
const WorkNotice = lazyComponent(
  () => import('./notices/WorkNotice.tsx').then((part) => part.WorkNotice),
  function useIsNeeded() {
    const hasUnsavedScreen = useStore(unsavedScreensStore, ({ length }) => length > 0);
    return useStore(workStatusStore, ({ isAtRisk }) => isAtRisk) || hasUnsavedScreen;
  },
);
const AttemptNotice = lazyComponent(() =>
  import('./notices/AttemptNotice.tsx').then((part) => part.AttemptNotice),
);
const LinkNotice = lazyComponent(() =>
  import('./notices/LinkNotice.tsx').then((part) => part.LinkNotice),
);
const FailedTestNote = lazyComponent(() =>
  import('../views/headline/failedTest/FailedTestNote.tsx').then((part) => part.FailedTestNote),
);
const EmbedFrame = lazyComponent(() =>
  import('./embed/EmbedFrame.tsx').then((part) => part.EmbedFrame),
);
const EmbeddedRun = lazyComponent(() =>
  import('./embed/EmbedFrame.tsx').then((part) => part.EmbeddedRun),
);
const LessonLayout = lazyComponent(() =>
  import('./layouts/LessonLayout.tsx').then((part) => part.LessonLayout),
);
const EditorLayout = onDemandComponent(() =>
  import('./layouts/EditorLayout.tsx').then((part) => part.EditorLayout),
);
const ChallengeLayout = lazyComponent(() =>
  import('./layouts/ChallengeLayout.tsx').then((part) => part.ChallengeLayout),
);
const ChallengeTopBar = lazyComponent(() =>
  import('./layouts/ChallengeLayout.tsx').then((part) => part.ChallengeTopBar),
);
const TestedLine = lazyComponent(
  () => import('../views/whatIf/test/TestedLine.tsx').then((part) => part.TestedLine),
  function useIsNeeded() {
    return useLayout((layout) => layout.dialog === 'test');
  },
);
const ScenarioLine = lazyComponent(() =>
  import('../views/topbar/ScenarioLine.tsx').then((part) => part.ScenarioLine),
);

/**
 * The root component: the top bar, panels and dialogs, or a placeholder screen while no run is
 * open.
 */
export function App({ onRestart }: { readonly onRestart: () => void }) {
  const workspace = useWorkspace();
  const t = useT();
  const phase = useRun((run) => run.phase);
  const failure = useRun((run) => (run.isTestNoteOpen ? run.testFailure : null));
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const isNarrow = useIsNarrow();
  const isPresenting = useIsPresenting();
  const hasTopBar = useHasTopBar();
  const isCovered = usePlace() !== 'play' && hasTopBar;
  useEffect(() => {
    document.documentElement.toggleAttribute('data-presenting', isPresenting);
  }, [isPresenting]);
  useEffect(() => listenForKeys(workspace), [workspace]);
  useEffect(() => holdKeysWhileLoading(workspace), [workspace]);
  useEffect(() => listenForDrops(workspace), [workspace]);
  useLessonParts();
  return (
    <Tooltip.Provider delayDuration={400} skipDelayDuration={200}>
      <a className={styles.skip} href="#main" onClick={focusPicture}>
        {t('app.skip')}
      </a>
      <div className={styles.page}>
        {hasTopBar && (
          <Boundary>
            <TopBar
              line={
                <OverlayBoundary>
                  <ScenarioLine />
                  <TestedLine />
                </OverlayBoundary>
              }
              isNarrow={isNarrow}
            />
          </Boundary>
        )}
        {isInChallenge && (
          <Boundary>
            <ChallengeTopBar />
          </Boundary>
        )}
        <Boundary>
          <LinkNotice />
          {failure && <FailedTestNote failure={failure} />}
        </Boundary>
        <Boundary>
          <CrashNotice />
          <HangNotice />
        </Boundary>
        <Boundary>
          {HTML_FILE === null && <MissingParts />}
          <WorkNotice />
          {isInChallenge && phase === 'running' && <AttemptNotice />}
        </Boundary>
        <main id="main" className={styles.main} tabIndex={-1} inert={isCovered}>
          {phase === 'running' && (
            <Boundary>
              <Running isNarrow={isNarrow} />
            </Boundary>
          )}
          {phase === 'loading' && (
            <Boundary>
              <LoadingScreen />
            </Boundary>
          )}
          {(phase === 'crashed' || phase === 'lost') && (
            <Boundary>
              <CrashScreen onRestart={onRestart} />
            </Boundary>
          )}
        </main>
      </div>
      {phase !== 'loading' && <LaterParts />}
    </Tooltip.Provider>
  );
}

/**
 * Renders the open run. A lesson or a challenge uses the whole page. An embedded run or lesson is
 * wrapped in `EmbedFrame`.
 */
function Running({ isNarrow }: { readonly isNarrow: boolean }) {
  const layout = useLesson(layoutOf);
  const isEditing = useScopedStore(editedLessonStore, ({ lesson }) => lesson !== null);
  if (isEditing && layout === 'ordinary') return <EditorLayout />;
  if (layout === 'challenge') return <ChallengeLayout />;
  if (EMBEDDING !== null && layout !== 'workbench')
    return <EmbedFrame>{layout === 'lesson' ? <LessonLayout /> : <EmbeddedRun />}</EmbedFrame>;
  if (layout === 'lesson') return <LessonLayout />;
  return isNarrow ? <PhoneLayout /> : <DesktopLayout />;
}

/**
 * Handles the accessibility skip link by moving the focus in code. Following the link would
 * overwrite the URL fragment, which encodes the open run.
 */
function focusPicture(event: { preventDefault: () => void }): void {
  event.preventDefault();
  const node = document.querySelector<HTMLElement>('[data-node][tabindex="0"]');
  (node ?? document.getElementById('main'))?.focus();
}
