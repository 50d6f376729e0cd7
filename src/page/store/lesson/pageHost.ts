/** Lets the lesson player control the page's run. */
import type { LessonHost } from '../../../content/lessons/LessonHost.ts';
import type { RunOpened, RequestError } from '../../../model/protocol/messages.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { applyOpenedRun } from '../actions.ts';
import { showCommand } from '../console/showCommand.ts';
import { notify } from '../notices.ts';
import { playSegments } from '../time/playSegments.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';

/**
 * Whether the lesson itself is currently opening a run, in which case that run must not close the
 * lesson.
 */
const takingOf = perWorkspace(() => ({ isOpening: false }));

export function isOpeningRun(workspace: Workspace): boolean {
  return takingOf(workspace).isOpening;
}

const LEFT: RequestError = { code: 'lessonLeft', text: 'The lesson was closed.' };

export function hostOf(
  workspace: Workspace,
  isOver: () => boolean,
  changed: LessonHost['changed'],
): LessonHost {
  return {
    ask: async (name, payload) => {
      if (isOver()) return { ok: false, error: LEFT };
      if (name === 'input.give') showTyped(workspace, payload as WorldInput);
      const answer = await workspace.ask(name, payload);
      if (name === 'run.open' && !answer.ok && answer.error.code !== 'crashed')
        notify('lessonBad', 'bad', { why: answer.error.text });
      return answer;
    },
    opened: (run) => takeRun(workspace, run),
    play: async (beats) => {
      if (!isOver()) await playSegments(workspace, beats);
    },
    changed: (state) => {
      if (!isOver()) changed(state);
    },
  };
}

/** Shows a run that the open lesson has requested, without closing the lesson. */
export function takeRun(workspace: Workspace, run: RunOpened): void {
  const taking = takingOf(workspace);
  taking.isOpening = true;
  applyOpenedRun(workspace, run);
  taking.isOpening = false;
}

export function showTyped(workspace: Workspace, input: WorldInput): void {
  if (input.type === 'console.command') showCommand(workspace.session, input.node, input.argv);
}
