/** Selects the nodes and parts of the picture for a lesson step that names them. */
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import { TYPED_KEYS_MAX, type TypedKey } from '../../../../model/protocol/TypedData.ts';
import { CLIENT_END, NodeField } from '../../../../model/protocol/Frame.ts';
import { Rank, type CardLine, type CardsModel, type CardLink } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say, sayCount, type Phrase } from './Phrase.ts';
import { isBeforeFault } from './readCommand.ts';

const GAUGE_LINES = 2;

/** Returns the nodes that the step names, or all nodes if it names none. */
export function stagedNodes(moment: CardsMoment): readonly number[] {
  const named = moment.present.filter((node) => moment.run.shown?.includes(moment.nameOf(node)));
  return named.length > 0 ? named : moment.present;
}

export function readStaging(moment: CardsMoment): CardsModel['staging'] {
  if (!moment.isStaged) return null;
  return {
    hasBar: moment.shows('slots'),
    hasConsole: moment.shows('console'),
    isWide: moment.shows('disk'),
  };
}

/** The number of lines that the step's parts need on a server's card, which no figure changes. */
export function stagedLines(moment: CardsMoment): number {
  const keys = Math.max(0, ...(moment.summary.typed?.nodes ?? []).map((one) => one.keys.length));
  const rows = moment.shows('console') ? Math.max(keys, TYPED_KEYS_MAX - 1) : keys;
  const notes = (['memory', 'opinions'] as const).filter((part) => moment.shows(part));
  return (
    (moment.shows('keys') ? rows + Number(moment.shows('disk')) : 0) +
    (moment.shows('load') ? GAUGE_LINES + Number(moment.shows('keys')) : 0) +
    // One line has the bars or the number of keys.
    1 +
    notes.length
  );
}

/** The memory of a running server, which only a lesson step shows. */
export function describeSizes(moment: CardsMoment, node: number): readonly Phrase[] {
  if (!moment.shows('memory')) return [];
  const size = formatBytes(moment.field(node, NodeField.usedMemory));
  return [say('cards.memory', 'strong', { size })];
}

/** The typed keys of a node. While a question is on screen, they are not marked. */
export function typedKeysLine(
  moment: CardsMoment,
  node: number,
): (CardLine & { kind: 'keys' }) | null {
  const typed = moment.summary.typed?.nodes.find((one) => one.node === node);
  if (typed === undefined || typed.keys.length === 0 || !moment.shows('keys')) return null;
  const unmarked = ({ state: _state, lostValue: _value, ...key }: TypedKey): TypedKey => key;
  return {
    kind: 'keys',
    rank: Rank.fact,
    keys: moment.run.withheld === 'charts' ? typed.keys.map(unmarked) : typed.keys,
    phrase: sayCount('cards.keys', 'strong', moment.field(node, NodeField.keys)),
    ...(moment.shows('disk') && { file: typed.file }),
    ...(moment.hasKeysSubject && { focus: moment.ownCommands.at(-1)?.target?.key ?? '' }),
  };
}

/** The learner's client is connected to the node that got the last command. */
export function consoleLink(moment: CardsMoment, nodes: readonly number[]): readonly CardLink[] {
  const last = moment.summary.typed?.commands.findLast(({ node }) => nodes.includes(node));
  const to = last?.node ?? nodes[0] ?? 0;
  const isBroken = moment.hasEnded(to) || moment.network.cutFromClients.includes(to);
  if (!isBroken && last !== undefined && isBeforeFault(moment, last)) return [];
  return [
    {
      from: CLIENT_END,
      to,
      kind: 'client',
      state: isBroken ? 'broken' : 'up',
      shard: moment.shardOf(to),
    },
  ];
}
