/**
 * Applies a suggested fix to the open run, using exactly the inputs that were tried in its what-if
 * simulation. Commands are entered visibly in the console. A second step follows after the same
 * simulated time as in that simulation.
 */
import type { RemedyResult } from '../../../model/protocol/Diagnosis.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { giveTogether } from '../actions.ts';
import { typeAt } from '../console/submitConsoleLine.ts';
import { quoteArgument } from '../../../model/base/splitWords.ts';
import type { RunSession } from '../session/session.ts';

export async function applyRemedy(
  session: RunSession,
  { inputs, secondStep }: Pick<RemedyResult, 'inputs' | 'secondStep'>,
): Promise<void> {
  await applyStep(session, inputs);
  if (secondStep !== undefined && (await hasPlayedFor(session, secondStep.afterUs)))
    await applyStep(session, secondStep.inputs);
}

/**
 * Resolves to true once the run has advanced by `forUs`, and to false if the user first rewinds it,
 * switches to another branch or opens another run.
 */
function hasPlayedFor(session: RunSession, forUs: number): Promise<boolean> {
  const start = session.state;
  return new Promise((resolve) => {
    const stop = session.subscribe(({ isClosed, transport }, previous) => {
      const isLeft =
        isClosed ||
        transport.branch !== start.transport.branch ||
        transport.nowUs < previous.transport.nowUs;
      if (!isLeft && transport.nowUs < start.transport.nowUs + forUs) return;
      stop();
      resolve(!isLeft);
    });
  });
}

async function applyStep(session: RunSession, inputs: readonly WorldInput[]): Promise<void> {
  const others = inputs.filter(({ type }) => type !== 'console.command');
  if (others.length > 0) await giveTogether(session, others);
  for (const input of inputs)
    if (input.type === 'console.command')
      await typeAt(session, input.node, input.argv.map(quoteArgument).join(' '));
}
