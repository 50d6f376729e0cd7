/**
 * Applies a suggested fix to the open run, using exactly the inputs that were tried in its what-if
 * simulation. Commands are entered visibly in the console.
 */
import type { RemedyResult } from '../../protocol/Diagnosis.ts';
import { giveTogether } from '../actions.ts';
import { typeAt } from '../console/submitConsoleLine.ts';
import { quoteArgument } from '../../base/splitWords.ts';

export async function applyRemedy({ inputs }: Pick<RemedyResult, 'inputs'>): Promise<void> {
  const others = inputs.filter(({ type }) => type !== 'console.command');
  if (others.length > 0) await giveTogether(others);
  for (const input of inputs)
    if (input.type === 'console.command')
      await typeAt(input.node, input.argv.map(quoteArgument).join(' '));
}
