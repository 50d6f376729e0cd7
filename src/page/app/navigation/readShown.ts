import { containsSecret } from '../../../model/formats/containsSecret.ts';
import type { RunAddress } from '../../../model/protocol/RunAddress.ts';
import { isGalleryOpen, layoutStore, OVERLAYS, type LayoutState } from '../../store/layout.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';
import { writeLessonAddress, writeLinkAddress } from '../../store/lesson/lessonAddress.ts';
import { editedLessonStore } from '../../store/lessonEditor/editedLesson.ts';
import type { ShownScreen } from './decideNavigation.ts';
import { draftView, type View } from './Screen.ts';
import type { Workspace } from '../../store/session/session.ts';

/**
 * Describes what the page shows now.
 *
 * @param address the link of the open run, if it is known
 * @returns null if no run is open, or while a lesson is being opened
 */
export function readShown(
  workspace: Workspace,
  address: Partial<RunAddress> = {},
): ShownScreen | null {
  const { phase, visitId, branches } = workspace.session.state;
  const { state, isComing, supplied } = lessonStore.get(workspace);
  if (phase !== 'running' || isComing) return null;
  const overlay = overlayOf(layoutStore.getState());
  if (state === null) {
    const revision = branches.reduce((sum, { inputs }) => sum + inputs.length, 0);
    const run: View = { kind: 'run', id: visitId, link: address.link ?? null };
    const { lesson, link } = editedLessonStore.get(workspace);
    const content = lesson === null ? marked(run, address.hasSecret) : draftView(link);
    return { screen: { content, overlay }, revision };
  }
  const content: View =
    supplied?.lesson === state.lesson
      ? marked(
          {
            kind: 'ownLesson',
            id: supplied.text,
            link: supplied.link === null ? null : writeLinkAddress(supplied.link, state),
          },
          supplied.hasSecret,
        )
      : { kind: 'lesson', id: state.lesson.name, link: writeLessonAddress(state) };
  return { screen: { content, overlay }, revision: state.at };
}

/** Describes a screen that has just been opened. If its run has a secret, so has the link that opened it. */
export function readOpened(workspace: Workspace): ShownScreen | null {
  return readShown(workspace, {
    hasSecret: containsSecret([workspace.session.state.setup, workspace.session.inputs]),
  });
}

export function overlayOf(layout: LayoutState): View | null {
  const { dialog, dialogLink, hasLinkSecret } = layout;
  const kind = OVERLAYS.find((one) => one === dialog);
  // The gallery and each page of Learn have their own entries in the browser's history.
  const id = kind === 'learn' || isGalleryOpen(layout) ? (dialogLink ?? '') : '';
  return kind === undefined ? null : marked({ kind, id, link: dialogLink }, hasLinkSecret);
}

function marked(view: View, hasSecret = false): View {
  return hasSecret ? { ...view, hasSecret } : view;
}
