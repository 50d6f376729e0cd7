/** The path of the last typed command that has a key: its slot, its redirection and its node. */
import { CONSOLE_END } from '../../../charts/cards/clientEnds.ts';
import type { Link } from './CardsModel.ts';
import type { Moment } from './Moment.ts';
import { say, type Phrase } from './Phrase.ts';

export function readCommandLinks(moment: Moment): readonly Link[] {
  const last = moment.ownCommands.at(-1);
  if (last === undefined) return [];
  const { node, redirectedTo: to = node } = last;
  const isBroken = moment.hasEnded(to) || moment.network.cutFromClients.includes(to);
  const link: Link = { from: CONSOLE_END, to, kind: 'client', state: isBroken ? 'broken' : 'up' };
  if (to === node) return [link];
  const label = say('cards.redirectedTo', 'plain', { name: moment.nameOf(to) });
  return [link, { from: node, to: CONSOLE_END, kind: 'redirect', state: 'up', label }];
}

export function describeSlot(moment: Moment): Phrase | null {
  const { key, slot } = moment.ownCommands.at(-1)?.target ?? {};
  if (slot === undefined || !moment.isCluster) return null;
  const { owner = -1 } =
    moment.summary.slots?.ranges.find(({ first, last }) => first <= slot && slot <= last) ?? {};
  const params = { key, slot: String(slot), name: moment.nameOf(owner) };
  return say(owner < 0 ? 'cards.keySlotUnowned' : 'cards.keySlot', 'strong', params);
}
