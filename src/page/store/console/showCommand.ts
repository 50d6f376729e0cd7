import { commandText } from '../../../model/formats/lessons/readableText.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { appendEntry } from './consoleLog.ts';
import { promptOf } from './promptOf.ts';
import type { RunSession } from '../session/session.ts';

/** Shows a command from a lesson or a link in the console, as if the user had typed it. */
export function showCommand(session: RunSession, node: NodeIndex, argv: readonly string[]): void {
  appendEntry(session, 'prompt', commandText(argv), promptOf(session.state.summary?.nodes[node]));
}
