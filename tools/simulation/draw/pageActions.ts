/** The page's actions that consist of several inputs, as the page's own code plans them. */
import type { WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import { linkFault } from '../../../src/page/store/faultActions.ts';
import { isolateWithClient } from '../../../src/page/store/isolateWithClient.ts';
import { moveToSide } from '../../../src/page/charts/cards/moveToSide.ts';
import { summarize } from '../../../src/simulator/engine/index.ts';
import { below, chance, pick } from '../RandomSource.ts';
import type { Aim, DrawDisturbance } from './Disturbance.ts';
import type { Recorder } from './Recorder.ts';

const HEAL: WorldInput = { type: 'link.heal', fault: 'all' };

export function listPageActions(run: Recorder): readonly DrawDisturbance[] {
  return [stopSelection, dragToSide, ...(run.has('instances') ? [isolateBetweenClients] : [])];
}

/** Kills or pauses several selected nodes. */
const stopSelection: DrawDisturbance = ({ run, random, node }) => {
  const nodes = [...new Set([node, pick(random, run.nodes).index])];
  const isKill = chance(random, 70);
  return {
    inputs: nodes.map((one) => ({ type: isKill ? 'node.kill' : 'node.pause', node: one })),
    undo: nodes.map((one) =>
      isKill
        ? { type: 'node.restart', node: one, files: 'kept' }
        : { type: 'node.resume', node: one },
    ),
  };
};

/** Drags a card to another side of the partition, or to a new one, which replaces the cuts. */
const dragToSide: DrawDisturbance = ({ run, random, node }) => {
  const summary = summarize(run.world, []);
  const known = summary.reachability.sides;
  const sides = known.length > 0 ? known : [run.nodes.map(({ index }) => index)];
  const target = below(random, known.length + 1) - 1;
  return { inputs: moveToSide(summary, sides, [node], target), undo: [HEAL] };
};

const isolateBetweenClients: DrawDisturbance = (aim) => ({
  inputs:
    isolateWithClient(
      isolationOf(aim),
      aim.run.world.clients.load.setup,
      summarize(aim.run.world, []),
    ) ?? [],
  undo: [HEAL],
});

function isolationOf({ run, node }: Aim): readonly WorldInput[] {
  const others = run.nodes.flatMap(({ index }) => (index === node ? [] : index));
  return others.length === 0 ? [] : [linkFault('isolate', [node], others)];
}
