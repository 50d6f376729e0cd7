/** A node's keys as bars. A stopped node shows the keys in its files. */
import { NodeField, ProcessState } from '../../../../model/protocol/Frame.ts';
import { Rank, type BarsLine } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say, sayCount } from './Phrase.ts';
import { isCaughtUp, pileOfReplica } from './readReplication.ts';

export const BARS_MAX = 15;

export function barsLine(moment: CardsMoment, node: number): BarsLine {
  const { files = null, atRisk = 0 } = moment.dataOf(node) ?? {};
  const { withheld, hidesRisk = false } = moment.run;
  const keysPerBar = scaleOf(moment);
  const barsOf = (keys: number): number => Math.min(BARS_MAX, Math.ceil(keys / keysPerBar));
  const own = barsOf(keysOf(moment, node));
  const pile = withheld === 'nothing' ? pileOfReplica(moment, node) : undefined;
  const isBehind = pile !== undefined && pile.count > 0 && !isCaughtUp(moment, node);
  const wanted = isBehind ? Math.max(own, barsOf(keysOf(moment, pile.source))) : own;
  // Writes that only change values leave the numbers of keys equal, so one bar stands for them.
  const solid = isBehind && own > 1 ? Math.min(own, wanted - 1) : own;
  const hasStarted = moment.factsOf(node).state !== ProcessState.starting;
  return {
    kind: 'bars',
    rank: Rank.bars,
    phrase:
      files !== null && hasStarted
        ? say(`cards.files_${files}`, 'quiet')
        : sayCount('cards.keys', 'quiet', moment.field(node, NodeField.keys)),
    solid,
    hollow: wanted - solid,
    atRisk: hidesRisk || withheld === 'charts' ? 0 : Math.min(solid, barsOf(atRisk)),
  };
}

function keysOf(moment: CardsMoment, node: number): number {
  return moment.dataOf(node)?.fileKeys ?? moment.field(node, NodeField.keys);
}

/** The least round number of keys for each bar at which every node's keys fit. */
function scaleOf(moment: CardsMoment): number {
  const least = Math.max(1, ...moment.present.map((node) => keysOf(moment, node) / BARS_MAX));
  const power = 10 ** Math.floor(Math.log10(least));
  return power * ([1, 2, 3, 5].find((factor) => factor * power >= least) ?? 10);
}
