import { formCommands, type FormStep } from '../../../analysis/runs/headline/formCommands.ts';
import { typeAt } from '../console/submitConsoleLine.ts';
import { factsOfNow } from '../nodeFacts.ts';
import type { RunSession } from '../session/session.ts';

/** Enters the commands for one step of creating a cluster into the console. */
export async function formCluster(session: RunSession, step: FormStep): Promise<void> {
  const { summary, setup } = session.state;
  if (summary === null || setup === null) return;
  for (const { node, line } of formCommands(
    step,
    { summary, nodes: factsOfNow(session) },
    setup.shards,
  ))
    await typeAt(session, node, line);
}
