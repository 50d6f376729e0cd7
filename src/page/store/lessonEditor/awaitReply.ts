/**
 * The editor keeps the run paused, where a write that is typed in redis-cli would get no reply. The run
 * therefore advances until the reply arrives, and the author can add a step there.
 */
import { consoleStore } from '../console/consoleLog.ts';
import { askHost } from '../link/link.ts';
import { inputsOfBranch, runStore } from '../run.ts';
import { editorStore, perform } from './editor.ts';

/** The run advances in growing steps, and gives up on a node that does not reply. */
const WAITS_US = [500, 1_000, 2_000, 3_000, 5_000, 10_000, 20_000, 50_000, 200_000];

function isAwaited(): boolean {
  return consoleStore.getState().underWay === 'answer' && !runStore.getState().transport.playing;
}

async function advance(fromUs: number): Promise<void> {
  for (const waitUs of WAITS_US)
    if (isAwaited()) await askHost('transport.seek', { atUs: fromUs + waitUs });
}

runStore.subscribe(({ branches, transport }, previous) => {
  const { history, playing, working } = editorStore.getState();
  if (branches === previous.branches && transport.branch === previous.transport.branch) return;
  if (history === null || playing !== null || working > 0 || !isAwaited()) return;
  // The command box plays its command's round trip itself.
  if (document.activeElement?.id !== 'console-input') return;
  const { nowUs } = transport;
  const isJustTyped = inputsOfBranch().some(
    ({ atUs, input }) => atUs === nowUs && input.type === 'console.command',
  );
  if (isJustTyped) void perform(() => advance(nowUs));
});
