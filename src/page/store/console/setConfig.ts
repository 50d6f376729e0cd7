import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { typeAt } from './submitConsoleLine.ts';
import { quoteArgument } from '../../../model/base/splitWords.ts';
import type { RunSession } from '../session/session.ts';

/**
 * Changes a directive by entering CONFIG SET in the console, so that the user can see the reply.
 */
export async function setConfig(
  session: RunSession,
  node: NodeIndex,
  name: string,
  value: string,
): Promise<void> {
  await typeAt(session, node, `CONFIG SET ${name} ${quoteArgument(value)}`);
}
