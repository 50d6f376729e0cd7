/** Draws an operation for the check of the page, or stops or repeats the last one. */
import { nodeStatuses, summarize } from '../../src/engine/index.ts';
import { startInput } from '../../src/formats/setup/operationInputs.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { drawOperation } from '../operations/drawOperation.ts';
import { chance, type RandomSource } from '../simulation/RandomSource.ts';
import type { RecordedRun } from './evidence/RecordedRun.ts';

/** Moving a shard's slots takes seconds in each replay, so only this share of such draws is kept. */
const WHOLE_SHARD_PERCENT = 20;

export function drawScreenOperation(
  random: RandomSource,
  { world, now }: RecordedRun,
): readonly WorldInput[] {
  const summary = summarize(world, []);
  const last = summary.operations?.at(-1);
  if (last?.state === 'running' && chance(random, 25))
    return [{ type: 'operation.stop', id: last.id }];
  if ((last?.state === 'failed' || last?.state === 'stopped') && chance(random, 50))
    return [startInput(last.operation)];
  const movesShard = (input: WorldInput): boolean => {
    if (input.type !== 'operation.start' || !now.isCluster) return false;
    const { operation } = input;
    return operation.kind === 'remove'
      ? operation.nodes.some((node) => now.owners().includes(node))
      : operation.kind === 'addShard';
  };
  for (;;) {
    const inputs = drawOperation(random, summary, nodeStatuses(world));
    if (!inputs.some(movesShard) || chance(random, WHOLE_SHARD_PERCENT)) return inputs;
  }
}
