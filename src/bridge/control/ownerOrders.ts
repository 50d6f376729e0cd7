/** The control port's words that name a master. */
import type { LiveWorld } from '../../host/live/LiveWorld.ts';
import { hasSlots } from '../../protocol/deployment.ts';
import { Refusal } from './ControlContext.ts';
import type { Order } from './Order.ts';
import { addressOf } from './statusData.ts';

/** In a Cluster the master with the newest claim to the key's slot; one that is dead until it is replaced. */
function ownerOf(world: LiveWorld, key: string): number {
  if (!hasSlots(world.setup)) return masterOf(world, undefined);
  const { slot, owner } = world.engine.look.inspectSlot(world.world, key, -1);
  if (owner < 0) throw new Refusal(`nobody owns slot ${slot}`);
  return owner;
}

/** The one that the Sentinels with the newest configuration name; without Sentinels, the one that runs. */
function masterOf(world: LiveWorld, name: string | undefined): number {
  if (hasSlots(world.setup)) throw new Refusal('in a Cluster OWNER key names the master of a key');
  const views = world.sentinels().toSorted((a, b) => b.configEpoch - a.configEpoch);
  if (views.length === 0 && name === undefined) return onlyMaster(world);
  const names = [...new Set(views.map((view) => view.name))].toSorted();
  const wanted = name ?? (names.length === 1 ? names[0] : undefined);
  const found = views.find((view) => view.name === wanted);
  if (found !== undefined && found.address >= 0) return found.address;
  if (found !== undefined) throw new Refusal(`no node is where the Sentinels look for ${wanted}`);
  const known = names.length === 0 ? 'no Sentinel runs' : `the Sentinels watch ${names.join(', ')}`;
  throw new Refusal(`${name === undefined ? 'name a master' : `'${name}' is no master`}; ${known}`);
}

function onlyMaster(world: LiveWorld): number {
  const [first, ...others] = world.nodes().filter(({ role }) => role === 'master');
  if (first === undefined) throw new Refusal('no master runs');
  if (others.length === 0) return first.index;
  const ports = [first, ...others].map(({ port }) => port).join(', ');
  throw new Refusal(`several masters run, and nothing tells which one is meant: ${ports}`);
}

function naming(find: (world: LiveWorld, word?: string) => number): Pick<Order, 'run' | 'data'> {
  return {
    run: (context, [word]) => context.act((world) => addressOf(world, find(world, word)).port),
    data: (context, [word]) => context.act((world) => addressOf(world, find(world, word))),
  };
}

export const OWNER_ORDERS: Readonly<Record<string, Order>> = {
  OWNER: {
    syntax: 'key',
    forms: ['OWNER key - the port of the master that has this key'],
    words: [1, 1],
    ...naming((world, key = '') => ownerOf(world, key)),
  },
  MASTER: {
    syntax: '[name]',
    forms: ['MASTER [name] - without Cluster: the port of the master, as Sentinels name it'],
    words: [0, 1],
    ...naming(masterOf),
  },
};
