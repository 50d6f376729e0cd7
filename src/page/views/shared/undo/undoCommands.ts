/** Undo, Redo and Start over, as the buttons, the menu, the palette and the keys offer them. */
import type { T } from '../language/useT.ts';
import type { TimedInput } from '../../../../model/protocol/WorldInput.ts';
import { BUILT_IN_SCENARIOS } from '../../../../content/scenarios/builtInScenarios.ts';
import { challengeOf, lessonStore } from '../../../store/lesson/lesson.ts';
import { offersUndo } from '../../../store/undo/offersUndo.ts';
import { nextRedo, redo, startOver, undo } from '../../../store/undo/undo.ts';
import { userActions, type UserAction } from '../../../store/undo/userActions.ts';
import { nameAction } from './nameAction.ts';
import { PRACTICE_START_US } from '../../../../model/protocol/practices.ts';
import { findPractice } from '../../../store/findPractice.ts';
import type { RunSession, Workspace } from '../../../store/session/session.ts';

export interface UndoCommand {
  /** The full name, which includes the action. */
  readonly name: string;
  readonly keys?: string;
  readonly whyNot: string | null;
  readonly run: () => void;
}

const CHOICES = BUILT_IN_SCENARIOS.flatMap(({ choices }) => choices);

/** The buttons ask for the last action whenever the clock advances, and a run can have thousands. */
const actionsByInputs = new WeakMap<readonly TimedInput[], readonly UserAction[]>();

function scriptOfRun(session: RunSession): readonly TimedInput[] {
  const name = session.state.setup?.scenario;
  if (findPractice(name)) return session.inputs.filter(({ atUs }) => atUs < PRACTICE_START_US);
  return CHOICES.find(({ setup }) => setup.scenario === name)?.inputs ?? [];
}

export function actionsOfBranch(session: RunSession): readonly UserAction[] {
  // While a run is being opened, its inputs can arrive before the setup that names its script.
  const inputs = session.inputs;
  const actions = actionsByInputs.get(inputs) ?? userActions(inputs, scriptOfRun(session));
  if (!session.workspace.isReplacingRun) actionsByInputs.set(inputs, actions);
  return actions;
}

export function lastAction(session: RunSession): UserAction | undefined {
  const { nowUs } = session.state.transport;
  return actionsOfBranch(session).findLast(({ atUs }) => atUs <= nowUs);
}

export function undoCommands(
  workspace: Workspace,
  t: T,
): readonly [] | readonly [undo: UndoCommand, redo: UndoCommand, startOver: UndoCommand] {
  if (!offersUndo(workspace.session)) return [];
  const { transport, summary } = workspace.session.state;
  const describe = (verb: 'undo' | 'redo', action: UserAction | undefined) =>
    action === undefined
      ? { name: t(`undo.${verb}`), whyNot: t(`undo.${verb}Nothing`) }
      : {
          name: t(`undo.${verb}Action`, {
            action: nameAction(action.inputs, summary?.nodes ?? [], t),
          }),
          whyNot: null,
        };
  const undone = nextRedo(workspace.session, transport.branch, workspace.session.inputs)?.action;
  return [
    {
      ...describe('undo', lastAction(workspace.session)),
      keys: 'Mod Z',
      run: () => void undo(workspace.session, scriptOfRun(workspace.session)),
    },
    { ...describe('redo', undone), keys: 'Mod Shift Z', run: () => void redo(workspace.session) },
    {
      name: t('undo.startOver'),
      whyNot: null,
      run: () => void startOver(workspace, scriptOfRun(workspace.session)),
    },
  ];
}

/** In a challenge, the key does what the challenge's own Undo does. */
export async function pressUndoKey(workspace: Workspace, isRedo: boolean): Promise<void> {
  if (offersUndo(workspace.session))
    await (isRedo
      ? redo(workspace.session)
      : undo(workspace.session, scriptOfRun(workspace.session)));
  else if (!isRedo && challengeOf(lessonStore.get(workspace)) !== undefined)
    await (await import('../../../store/challenge/playChallenge.ts')).undoAction(workspace);
}
