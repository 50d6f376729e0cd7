/**
 * The editor keeps the run paused, where a write that is typed in redis-cli would get no reply. The run
 * therefore advances until the reply arrives, and the author can add a step there.
 */
import { consoleStore } from '../console/consoleLog.ts';
import { editorStore, perform } from './editor.ts';
import type { Workspace } from '../session/session.ts';

/** The run advances in growing steps, and gives up on a node that does not reply. */
const WAITS_US = [500, 1_000, 2_000, 3_000, 5_000, 10_000, 20_000, 50_000, 200_000];

function isAwaited(workspace: Workspace): boolean {
  return (
    consoleStore.get(workspace.session).underWay === 'answer' &&
    !workspace.session.state.transport.playing
  );
}

async function advance(workspace: Workspace, fromUs: number): Promise<void> {
  for (const waitUs of WAITS_US)
    if (isAwaited(workspace)) await workspace.ask('transport.seek', { atUs: fromUs + waitUs });
}

export function awaitReplies(workspace: Workspace): void {
  workspace.subscribe(({ branches, transport }, previous) => {
    const { history, playing, working } = editorStore.get(workspace);
    if (branches === previous.branches && transport.branch === previous.transport.branch) return;
    if (history === null || playing !== null || working > 0 || !isAwaited(workspace)) return;
    // The command box plays its command's round trip itself.
    if (document.activeElement?.id !== 'console-input') return;
    const { nowUs } = transport;
    const isJustTyped = workspace.session.inputs.some(
      ({ atUs, input }) => atUs === nowUs && input.type === 'console.command',
    );
    if (isJustTyped) void perform(workspace, () => advance(workspace, nowUs));
  });
}
