/** Shows what a history entry or an address asks for. If requests overlap, the last one wins. */
import { unreachable } from '../../../model/base/assert.ts';
import { openLink } from '../../files/sharedRuns.ts';
import { DEFAULT_SETUP } from '../../../model/formats/setup/defaultSetup.ts';
import { openNewRun } from '../../store/chosenServer.ts';
import { compareStore } from '../../store/compare/compare.ts';
import { openClassTable } from '../../store/homework/openHomework.ts';
import { GALLERY_LINK, layoutStore, openDialog } from '../../store/layout.ts';
import { openLearnAddress, QUESTIONS_PAGE } from '../../store/learn.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';
import { readLessonAddress, type LessonAddress } from '../../store/lesson/lessonAddress.ts';
import { editedLessonStore } from '../../store/lessonEditor/editedLesson.ts';
import { notify } from '../../store/notices.ts';
import { oneAtATime } from '../../store/oneAtATime.ts';
import { hasStopped } from '../../store/run.ts';
import { settingsStore } from '../../store/settings.ts';
import { restoreVisit } from '../../store/restoreVisit.ts';
import { mayNeedRepair } from './normalizeAddress.ts';
import { overlayOf, readShown } from './readShown.ts';
import { isSameView, readAddress, SAVED_ADDRESS, type Destination, type View } from './Screen.ts';
import { LAB_LINK, openLabOn } from '../../store/openLab.ts';
import { findPractice } from '../../store/findPractice.ts';
import type { Workspace } from '../../store/session/session.ts';
import { perWorkspace } from '../../store/session/scoped.ts';
import { openGallery } from '../../store/places.ts';

const requestsOf = perWorkspace(() => ({
  inTurn: oneAtATime(),
  latest: null as Destination | null,
}));

/** @returns false if the destination was rejected, or superseded before its turn */
export function openDestination(workspace: Workspace, destination: Destination): Promise<boolean> {
  const requests = requestsOf(workspace);
  requests.latest = destination;
  if (overlayOf(layoutStore.getState()) === null) openDialog(null);
  return requests.inTurn(async () => {
    await workspace.whenRunIsReplaced();
    if (requests.latest !== destination) return false;
    const { content, overlay } = await withBareLearn(destination);
    if (content !== null && content.kind !== 'draft')
      editedLessonStore.set(workspace, { lesson: null });
    const hasContent =
      content === null || isShown(workspace, content) || (await open(workspace, content));
    const hasOverlay = overlay !== null && (await open(workspace, overlay));
    if (!hasOverlay && overlayOf(layoutStore.getState()) !== null) openDialog(null);
    if (workspace.session.state.phase === 'loading') await openDefaultRun(workspace);
    return overlay === null ? hasContent : hasOverlay;
  });
}

/** `#learn` opens Learn, unless the site's course has a lesson of that name. */
async function withBareLearn(destination: Destination): Promise<Destination> {
  const { content } = destination;
  if (content?.kind !== 'lesson' || content.id !== 'learn') return destination;
  const lessons = await import('../../store/lesson/openAddress.ts').catch(() => null);
  if (lessons?.hasLesson(content.id) !== false) return destination;
  return readAddress(`learn/${QUESTIONS_PAGE}${/\?.*/.exec(content.link ?? '')?.[0] ?? ''}`);
}

/** Opens the default run. If a link failed to open, its error stays visible. */
async function openDefaultRun(workspace: Workspace): Promise<void> {
  const { linkError } = workspace.session.state;
  await openNewRun(workspace, DEFAULT_SETUP);
  if (linkError !== null) workspace.session.setState({ linkError });
}

/** A run that is still open stays as it is. A lesson must also be at the same step. */
function isShown(workspace: Workspace, content: View): boolean {
  const shown = readShown(workspace)?.screen.content ?? null;
  return isSameView(shown, content) && (content.kind === 'run' || shown?.link === content.link);
}

async function open(workspace: Workspace, view: View): Promise<boolean> {
  try {
    return await openView(workspace, view);
  } catch {
    notify('notLoaded', 'bad');
    return false;
  }
}

async function openView(workspace: Workspace, { kind, id, link: known }: View): Promise<boolean> {
  const given = known ?? '';
  const link = mayNeedRepair(given)
    ? await (await import('./repairLink.ts')).repairLink(given)
    : given;
  switch (kind) {
    case 'run':
      return openVisit(workspace, id, link);
    case 'lesson': {
      const address = readLessonAddress(link);
      return address !== null && openLesson(workspace, address);
    }
    case 'ownLesson':
      return whileComing(workspace, async () =>
        (await import('../../files/openLessonText.ts')).openLessonEntry(workspace, id, link),
      );
    case 'draft':
      return (await import('../../store/lessonEditor/openEditor.ts')).openDraftAddress(
        workspace,
        link,
      );
    case 'compare':
      if (link !== '')
        return (await import('../../store/compare/editPair.ts')).openPairLink(
          workspace.session,
          link,
        );
      // A pair that is too long for a link can be shown again only until the page is reloaded.
      if (compareStore.getState().pair !== null) openDialog('compare');
      return true;
    case 'test':
      return (await import('../../files/sharedTests.ts')).openTestLink(workspace, link);
    case 'runs':
      if (link === GALLERY_LINK) openGallery();
      else if (link === '') openDialog('runs');
      else
        return (await import('../../files/sharedQuestions.ts')).openQuestionLink(workspace, link);
      return true;
    case 'assignment':
      return (await import('../../store/homework/assignment.ts')).openAssignmentLink(
        workspace,
        link,
      );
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
async function openVisit(workspace: Workspace, id: string, link: string): Promise<boolean> {
  if (await restoreVisit(workspace, id)) return true;
  // The crash screen offers to try again, and the link would replace the run's other branches.
  if (id !== '' && hasStopped(workspace.session.state)) return false;
  if (link.startsWith(SAVED_ADDRESS)) {
    workspace.session.setState({
      linkError: { code: 'savedElsewhere', text: 'The run is not saved here.' },
    });
    return false;
  }
  const address = readLessonAddress(link);
  const practice = findPractice(address?.name);
  if (address !== null && (address.name === LAB_LINK || practice)) {
    if (address.language !== null) settingsStore.setState({ language: address.language });
    if (practice === undefined) return openLabOn(workspace);
    return (await import('../../views/workbench/practice/openPractice.ts')).openPractice(
      workspace,
      practice,
    );
  }
  return link === ''
    ? openNewRun(workspace, DEFAULT_SETUP)
    : openLink(workspace, link, id || undefined);
}

function openLesson(workspace: Workspace, address: LessonAddress): Promise<boolean> {
  const { name, language } = address;
  if (language !== null) settingsStore.setState({ language });
  return whileComing(workspace, async () => {
    const lessons = await import('../../store/lesson/openAddress.ts');
    if (lessons.hasLesson(name))
      return lessons.openAddress(workspace, address, history.state !== null);
    const linkError = { code: 'noLesson', text: `There is no lesson "${name}".`, params: { name } };
    workspace.session.setState({ linkError });
    return false;
  });
}

/** Shows the layout of a lesson while the lesson's code is loaded. */
async function whileComing(workspace: Workspace, openIt: () => Promise<boolean>): Promise<boolean> {
  lessonStore.set(workspace, { isComing: true });
  try {
    return await openIt();
  } finally {
    if (lessonStore.get(workspace).isComing) lessonStore.set(workspace, { isComing: false });
  }
}
