/** The lines along which the Sentinels monitor and reconfigure the servers, and the clients ask for the master. */
import { drops, cutFromInstance } from '../../../../model/protocol/network/Reachability.ts';
import type { SentinelView } from '../../../../model/protocol/sentinel/SentinelView.ts';
import type { CardLink } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say } from './Phrase.ts';

/** With several monitored masters, only those of the shard that last needed attention get lines. */
export function monitorLinks(moment: CardsMoment): readonly CardLink[] {
  const { sentinels, marks } = moment;
  const followed = sentinels.find(({ master }) => moment.shardOf(master) === marks.shard);
  return sentinels
    .filter(({ name }) => name === (followed ?? sentinels[0])?.name)
    .flatMap((view): readonly CardLink[] => [
      { from: view.node, to: view.master, kind: 'monitor', state: stateOf(moment, view) },
      {
        from: view.node,
        to: view.promoted,
        kind: 'promotion',
        state: stateOf(moment, { node: view.node, master: view.promoted, isSdown: false }),
      },
    ])
    .filter(({ to }) => to >= 0)
    .map((link) => (link.state === 'broken' ? { ...link, isCut: true } : link));
}

/** A line is crossed out only if the network drops its packets, and dashed if the master does not reply. */
function stateOf(
  moment: CardsMoment,
  { node, master, isSdown }: Pick<SentinelView, 'node' | 'master' | 'isSdown'>,
): CardLink['state'] {
  const { network } = moment;
  if (drops(network, node, master, 'data') || drops(network, master, node, 'data')) return 'broken';
  return isSdown || !moment.isRunning(master) ? 'connecting' : 'up';
}

export function lookupLinks(moment: CardsMoment): readonly CardLink[] {
  const { instances, marks, network } = moment;
  return instances.flatMap((instance): readonly CardLink[] => {
    const own = marks.lookups.filter((one) => one.instance === instance && one.sentinel >= 0);
    const lookup = own.find(({ isActive }) => isActive) ?? own[0];
    if (lookup === undefined) return [];
    const { sentinel: to, answer, isActive } = lookup;
    const isBroken = !moment.isRunning(to) || cutFromInstance(network, instance).includes(to);
    // A past question is drawn only in a picture that has little else to show.
    if (!isActive && (isBroken || instances.length > 1 || network.sides.length > 0)) return [];
    const key =
      isBroken || answer < 0 ? 'cards.lookupOpen' : isActive ? 'cards.lookup' : 'cards.lookupPast';
    const label = say(key, 'plain', { name: moment.nameOf(answer) });
    const from = moment.endOfInstance(instance);
    return [{ from, to, kind: 'lookup', state: isBroken ? 'broken' : 'up', label }];
  });
}
