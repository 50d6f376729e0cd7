/** Shows what a history entry or an address asks for. If requests overlap, the last one wins. */
import { unreachable } from '../../../model/base/assert.ts';
import { openLink } from '../../files/sharedRuns.ts';
import { DEFAULT_SETUP } from '../../../model/formats/setup/defaultSetup.ts';
import { openNewRun } from '../../store/chosenServer.ts';
import { compareStore } from '../../store/compare/compare.ts';
import { openClassTable } from '../../store/homework/openHomework.ts';
import { layoutStore, openDialog } from '../../store/layout.ts';
import { FIRST_PAGE, openLearnAddress } from '../../store/learn.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';
import { readLessonAddress, type LessonAddress } from '../../store/lesson/lessonAddress.ts';
import { editedLessonStore } from '../../store/lessonEditor/editedLesson.ts';
import { whenRunIsReplaced } from '../../store/link/link.ts';
import { notify } from '../../store/notices.ts';
import { oneAtATime } from '../../store/oneAtATime.ts';
import { hasStopped, runStore } from '../../store/run.ts';
import { settingsStore } from '../../store/settings.ts';
import { restoreVisit } from '../../store/restoreVisit.ts';
import { mayNeedRepair } from './normalizeAddress.ts';
import { overlayOf, readShown } from './readShown.ts';
import { isSameView, readAddress, SAVED_ADDRESS, type Destination, type View } from './Screen.ts';
import { LAB_LINK, openLabOn } from '../../store/openLab.ts';
import { findPractice } from '../../store/findPractice.ts';

const inTurn = oneAtATime();
let latest: Destination | null = null;

/** @returns false if the destination was rejected, or superseded before its turn */
export function openDestination(destination: Destination): Promise<boolean> {
  latest = destination;
  if (overlayOf(layoutStore.getState()) === null) openDialog(null);
  return inTurn(async () => {
    await whenRunIsReplaced();
    if (latest !== destination) return false;
    const { content, overlay } = await withBareLearn(destination);
    if (content !== null && content.kind !== 'draft') editedLessonStore.setState({ lesson: null });
    const hasContent = content === null || isShown(content) || (await open(content));
    const hasOverlay = overlay !== null && (await open(overlay));
    if (!hasOverlay && overlayOf(layoutStore.getState()) !== null) openDialog(null);
    if (runStore.getState().phase === 'loading') await openDefaultRun();
    return overlay === null ? hasContent : hasOverlay;
  });
}

/** `#learn` opens Learn, unless the site's course has a lesson of that name. */
async function withBareLearn(destination: Destination): Promise<Destination> {
  const { content } = destination;
  if (content?.kind !== 'lesson' || content.id !== 'learn') return destination;
  const lessons = await import('../../store/lesson/openAddress.ts').catch(() => null);
  if (lessons?.hasLesson(content.id) !== false) return destination;
  return readAddress(`learn/${FIRST_PAGE}${/\?.*/.exec(content.link ?? '')?.[0] ?? ''}`);
}

/** Opens the default run. If a link failed to open, its error stays visible. */
async function openDefaultRun(): Promise<void> {
  const { linkError } = runStore.getState();
  await openNewRun(DEFAULT_SETUP);
  if (linkError !== null) runStore.setState({ linkError });
}

/** A run that is still open stays as it is. A lesson must also be at the same step. */
function isShown(content: View): boolean {
  const shown = readShown()?.screen.content ?? null;
  return isSameView(shown, content) && (content.kind === 'run' || shown?.link === content.link);
}

async function open(view: View): Promise<boolean> {
  try {
    return await openView(view);
  } catch {
    notify('notLoaded', 'bad');
    return false;
  }
}

async function openView({ kind, id, link: known }: View): Promise<boolean> {
  const given = known ?? '';
  const link = mayNeedRepair(given)
    ? await (await import('./repairLink.ts')).repairLink(given)
    : given;
  switch (kind) {
    case 'run':
      return openVisit(id, link);
    case 'lesson': {
      const address = readLessonAddress(link);
      return address !== null && openLesson(address);
    }
    case 'ownLesson':
      return whileComing(async () =>
        (await import('../../files/openLessonText.ts')).openLessonEntry(id, link),
      );
    case 'draft':
      return (await import('../../store/lessonEditor/openEditor.ts')).openDraftAddress(link);
    case 'compare':
      if (link !== '') return (await import('../../store/compare/editPair.ts')).openPairLink(link);
      // A pair that is too long for a link can be shown again only until the page is reloaded.
      if (compareStore.getState().pair !== null) openDialog('compare');
      return true;
    case 'test':
      return (await import('../../files/sharedTests.ts')).openTestLink(link);
    case 'runs':
      if (link !== '')
        return (await import('../../files/sharedQuestions.ts')).openQuestionLink(link);
      openDialog('runs');
      return true;
    case 'assignment':
      return (await import('../../store/homework/assignment.ts')).openAssignmentLink(link);
    case 'learn':
      openLearnAddress(link);
      return true;
    case 'classTable':
      openClassTable();
      return true;
    default:
      return unreachable(kind);
  }
}

/** Restores a run with all its branches if this tab still has it, and otherwise opens its link. */
async function openVisit(id: string, link: string): Promise<boolean> {
  if (await restoreVisit(id)) return true;
  // The crash screen offers to try again, and the link would replace the run's other branches.
  if (id !== '' && hasStopped(runStore.getState())) return false;
  if (link.startsWith(SAVED_ADDRESS)) {
    runStore.setState({
      linkError: { code: 'savedElsewhere', text: 'The run is not saved here.' },
    });
    return false;
  }
  const address = readLessonAddress(link);
  const practice = findPractice(address?.name);
  if (address !== null && (address.name === LAB_LINK || practice)) {
    if (address.language !== null) settingsStore.setState({ language: address.language });
    if (practice === undefined) return openLabOn();
    return (await import('../../views/workbench/practice/openPractice.ts')).openPractice(practice);
  }
  return link === '' ? openNewRun(DEFAULT_SETUP) : openLink(link, id || undefined);
}

function openLesson(address: LessonAddress): Promise<boolean> {
  const { name, language } = address;
  if (language !== null) settingsStore.setState({ language });
  return whileComing(async () => {
    const lessons = await import('../../store/lesson/openAddress.ts');
    if (lessons.hasLesson(name)) return lessons.openAddress(address, history.state !== null);
    const linkError = { code: 'noLesson', text: `There is no lesson "${name}".`, params: { name } };
    runStore.setState({ linkError });
    return false;
  });
}

/** Shows the layout of a lesson while the lesson's code is loaded. */
async function whileComing(openIt: () => Promise<boolean>): Promise<boolean> {
  lessonStore.setState({ isComing: true });
  try {
    return await openIt();
  } finally {
    if (lessonStore.getState().isComing) lessonStore.setState({ isComing: false });
  }
}
