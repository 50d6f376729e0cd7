/** Repeats the story of a lesson with a change, on another branch. */
import { againCaption } from '../../../content/lessons/editing/againCaption.ts';
import { addStep, type RunPoint } from '../../../content/lessons/editing/editSteps.ts';
import { findOutcomeUs } from '../../../content/lessons/proposal/findOutcomeUs.ts';
import { withStep } from '../../../content/lessons/editing/Outline.ts';
import { ok } from '../../../model/base/Result.ts';
import { reading } from '../../../model/formats/InputError.ts';
import { readSettings } from '../../../model/formats/settings/readSettings.ts';
import { withServer } from '../../../model/formats/setup/withServer.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import type { Moment } from '../../../model/protocol/moments/Moment.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import { SERVER_LABELS, type ServerName } from '../../../model/protocol/servers/serverNames.ts';
import { applyOpenedRun, requestOrNotify } from '../actions.ts';
import { readOpenRun } from '../readOpenRun.ts';
import { withoutLacking } from '../switchServer.ts';
import { editorStore, perform } from './editor.ts';
import { readPoint, tryEdit } from './edits.ts';
import { keepOpenRun, pauseRun, showStep } from './showStep.ts';
import type { Workspace } from '../session/session.ts';

type SetupChange =
  | { readonly server: ServerName }
  | { readonly name: string; readonly value: string };

/** Replays the open run with the change, and adds a step at its first fault and one at its outcome. */
export function repeatWith(workspace: Workspace, change: SetupChange): Promise<void> {
  return perform(workspace, async () => {
    const open = await readOpenRun(workspace.session);
    if (open !== null && 'name' in change && isSetByCommand(open.run, change.name))
      return editorStore.set(workspace, { problem: { code: 'setByCommand' } });
    const run = open && (await changedRun(workspace, open.run, change));
    if (run === null) return;
    if (typeof run === 'string') return refuse(workspace, run);
    await keepOpenRun(workspace);
    const opened = await workspace.ask('run.open', run);
    if (!opened.ok) return refuse(workspace, opened.error.text);
    applyOpenedRun(workspace, opened.value);
    const point = await readPoint(workspace);
    const moment = point && findOpening(point.moments);
    if (point === null || !moment) return;
    const outcome = await readOutcome(workspace, run);
    const isAdded = await tryEdit(workspace, (outline) => {
      const added = addStep(outline, { ...point, moment, atUs: moment.atUs });
      if (!added.ok) return added;
      const text = captionOf(change);
      const first = withStep(added.value, (step) => ({ ...step, text }));
      const both = outcome && addStep(first, outcome);
      return ok(both?.ok ? { ...both.value, at: first.at } : first);
    });
    if (isAdded) editorStore.set(workspace, { dialog: null });
    else await showStep(workspace);
  });
}

/** Moves the open run to its last consequence. */
async function readOutcome(workspace: Workspace, run: RunPosition): Promise<RunPoint | null> {
  const atUs = await findOutcomeUs(workspace.ask, run);
  if (atUs === null) return null;
  await workspace.ask('transport.seek', { atUs });
  return readPoint(workspace);
}

function isSetByCommand({ inputs }: RunPosition, name: string): boolean {
  return inputs.some(({ input }) => {
    const typed = input.type === 'terminal.type' ? input.text : '';
    const line = (input.type === 'console.command' ? input.argv.join(' ') : typed).toLowerCase();
    return /\b(?:config|sentinel)\s+set\b/.test(line) && line.includes(name);
  });
}

/** Rewinds the run to just before one of the author's actions, so that the next action starts a branch. */
export function rewindBefore(workspace: Workspace, { atUs, inputs }: Moment): Promise<void> {
  editorStore.set(workspace, { dialog: null });
  return perform(workspace, async () => {
    await pauseRun(workspace);
    const open = await readOpenRun(workspace.session);
    const first = JSON.stringify(inputs?.[0]);
    // A command's moment is its reply, which comes after its input.
    const given = open?.run.inputs.findLast(
      (one) => one.atUs <= atUs && JSON.stringify(one.input) === first,
    );
    await requestOrNotify(workspace.session, 'transport.seek', {
      atUs: Math.max(0, (given?.atUs ?? atUs) - 1),
    });
  });
}

/** A story without a fault begins with its first action. */
function findOpening(moments: readonly Moment[]): Moment | undefined {
  const fault = moments.find(({ kind }) => kind === 'fault');
  return fault ?? moments.find(({ inputs }) => inputs !== undefined) ?? moments[0];
}

function refuse(workspace: Workspace, why: string): void {
  editorStore.set(workspace, { problem: { code: 'invalid', why } });
}

/** @returns the changed run, or the reason why the value is invalid */
async function changedRun(
  workspace: Workspace,
  run: RunPosition,
  change: SetupChange,
): Promise<RunPosition | string> {
  if ('server' in change)
    return { ...run, setup: await withoutLacking(workspace, withServer(run.setup, change.server)) };
  const { name, value } = change;
  const read = reading(() => readSettings(run.setup, `${name} ${value.trim() || '""'}`));
  if (!read.ok) return read.error.text;
  // A value that the author set during the run would override the new one.
  const inputs = run.inputs.filter(
    ({ input }) => input.type !== 'setting.set' || input.name !== name,
  );
  return { ...run, setup: read.value.setup, inputs };
}

function captionOf(change: SetupChange): LocalizedText {
  const what = 'server' in change ? SERVER_LABELS[change.server] : `${change.name} ${change.value}`;
  return againCaption(what);
}
