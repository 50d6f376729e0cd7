/** Undo, Redo and Start over, as the buttons, the menu, the palette and the keys offer them. */
import type { T } from '../language/useT.ts';
import type { TimedInput } from '../../../../model/protocol/WorldInput.ts';
import { BUILT_IN_SCENARIOS } from '../../../../content/scenarios/builtInScenarios.ts';
import { challengeOf, lessonStore } from '../../../store/lesson/lesson.ts';
import { isReplacingRun } from '../../../store/link/link.ts';
import { inputsOfBranch, runStore } from '../../../store/run.ts';
import { offersUndo } from '../../../store/undo/offersUndo.ts';
import { nextRedo, redo, startOver, undo } from '../../../store/undo/undo.ts';
import { userActions, type UserAction } from '../../../store/undo/userActions.ts';
import { nameAction } from './nameAction.ts';
import { PRACTICE_START_US } from '../../../../model/protocol/practices.ts';
import { findPractice } from '../../../store/findPractice.ts';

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

function scriptOfRun(): readonly TimedInput[] {
  const name = runStore.getState().setup?.scenario;
  if (findPractice(name)) return inputsOfBranch().filter(({ atUs }) => atUs < PRACTICE_START_US);
  return CHOICES.find(({ setup }) => setup.scenario === name)?.inputs ?? [];
}

export function actionsOfBranch(): readonly UserAction[] {
  // While a run is being opened, its inputs can arrive before the setup that names its script.
  const inputs = inputsOfBranch();
  const actions = actionsByInputs.get(inputs) ?? userActions(inputs, scriptOfRun());
  if (!isReplacingRun()) actionsByInputs.set(inputs, actions);
  return actions;
}

export function lastAction(): UserAction | undefined {
  const { nowUs } = runStore.getState().transport;
  return actionsOfBranch().findLast(({ atUs }) => atUs <= nowUs);
}

export function undoCommands(
  t: T,
): readonly [] | readonly [undo: UndoCommand, redo: UndoCommand, startOver: UndoCommand] {
  if (!offersUndo()) return [];
  const { transport, summary } = runStore.getState();
  const describe = (verb: 'undo' | 'redo', action: UserAction | undefined) =>
    action === undefined
      ? { name: t(`undo.${verb}`), whyNot: t(`undo.${verb}Nothing`) }
      : {
          name: t(`undo.${verb}Action`, {
            action: nameAction(action.inputs, summary?.nodes ?? [], t),
          }),
          whyNot: null,
        };
  const undone = nextRedo(transport.branch, inputsOfBranch())?.action;
  return [
    { ...describe('undo', lastAction()), keys: 'Mod Z', run: () => void undo(scriptOfRun()) },
    { ...describe('redo', undone), keys: 'Mod Shift Z', run: () => void redo() },
    { name: t('undo.startOver'), whyNot: null, run: () => void startOver(scriptOfRun()) },
  ];
}

/** In a challenge, the key does what the challenge's own Undo does. */
export async function pressUndoKey(isRedo: boolean): Promise<void> {
  if (offersUndo()) await (isRedo ? redo() : undo(scriptOfRun()));
  else if (!isRedo && challengeOf(lessonStore.getState()) !== undefined)
    await (await import('../../../store/challenge/playChallenge.ts')).undoAction();
}
