/** The composition root of the hidden page that renders a lesson's slides or the frames of its video. */
import { Tooltip } from 'radix-ui';
import { createRoot } from 'react-dom/client';
import { correctOptionOf, type LessonState } from '../../../content/lessons/LessonState.ts';
import { playThrough } from '../../../content/lessons/rendering/playThrough.ts';
import { takeRun } from '../../store/lesson/pageHost.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';

import { selectNodeForPanel } from '../../store/lesson/selectNodeForPanel.ts';
import { subscribeToSections } from '../../store/link/subscriptions.ts';
import { readOverdueFacts } from '../../store/nodeFacts.ts';
import { settingsStore, type SettingsState } from '../../store/settings.ts';
import { pageClockStore } from '../../store/time/rendering.ts';
import { loadFonts } from '../../ui/fonts.ts';
import { loadCommonParts } from '../../ui/lazy.tsx';
import { embeddedFonts } from '../../ui/picture/embeddedFonts.ts';
import type { RenderJob } from '../../views/dialogs/export/renderLesson.ts';
import { currentWords } from '../../views/shared/language/useT.ts';
import { PANELS } from '../panels/panels.ts';
import { applyAppearance } from '../startup/applyAppearance.ts';
import { redrawOnChange } from '../startup/redrawOnChange.ts';
import { initLanguage } from '../strings/language.ts';
import { LessonCamera } from './LessonCamera.ts';
import { answerStore, LessonSlide } from './LessonSlide.tsx';
import type { Workspace } from '../../store/session/session.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import type { LessonHost } from '../../../content/lessons/LessonHost.ts';
import { OpenRun } from '../OpenRun.tsx';
import { showStepHighlights } from '../../store/lesson/showStepHighlights.ts';
import { connectHost } from '../../store/session/connectHost.ts';

export async function render(
  workspace: Workspace,
  job: RenderJob,
  settings: SettingsState,
  worker: Worker,
): Promise<void> {
  await preparePage(workspace, settings, worker);
  const root = document.getElementById('root') as HTMLElement;
  const camera = new LessonCamera(workspace, root, job, await embeddedFonts());
  createRoot(root, { onUncaughtError: (error) => camera.fail(error) }).render(
    <OpenRun workspace={workspace}>
      <Tooltip.Provider>
        {' '}
        <LessonSlide />{' '}
      </Tooltip.Provider>
    </OpenRun>,
  );
  const host: LessonHost = {
    ask: workspace.ask,
    opened: (run) => takeRun(workspace, run),
    play: camera.play,
    changed: (state) => showState(workspace, state),
  };
  const missed = await playThrough(host, job.lesson, job.seed, async (state) => {
    await camera.rest();
    const reveals = state.lesson.steps[state.at]?.reveals === true;
    const option = reveals ? correctOptionOf(state, state.facts) : undefined;
    if (option === undefined) return;
    answerStore.set(workspace, option);
    await camera.rest();
    answerStore.set(workspace, null);
  });
  if (missed !== null) throw new Error(currentWords()('export.missed', { step: missed + 1 }));
}

async function preparePage(
  workspace: Workspace,
  settings: SettingsState,
  worker: Worker,
): Promise<void> {
  pageClockStore.set(workspace, { videoMs: 0, speed: 0 });
  settingsStore.setState({ ...settings, motion: 'full' });
  applyAppearance();
  loadFonts();
  // The worker fetches the engine when it receives its first message.
  worker.postMessage(null);
  await Promise.all([initLanguage(settings.language), connectHost(workspace, worker)]);
  await Promise.all([loadCommonParts(), document.fonts.ready]);
  redrawOnChange(workspace);
  showStepHighlights(workspace);
  onTick(workspace, (timeMs) => readOverdueFacts(workspace.session, timeMs));
  for (const panel of PANELS) panel.startSampling?.(workspace.session);
  subscribeToSections(workspace, { isOnRequest: true });
}

function showState(workspace: Workspace, state: LessonState): void {
  selectNodeForPanel(workspace, state);
  lessonStore.set(workspace, { state });
}
