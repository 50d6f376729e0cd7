/** SITE: what happens to a data centre happens to all its nodes in one moment. */
import type { RespReply } from '../../engine/RespReader.ts';
import { nodesBySite } from '../../formats/setup/sites.ts';
import { Refusal, type ControlContext } from './ControlContext.ts';
import { faultOrders } from './faultOrders.ts';
import { OK, type Order } from './Order.ts';

const SYNTAX = 'number OFF|ON|CUT';

export const SITE_ORDER: Order = {
  syntax: SYNTAX,
  forms: [
    'SITE number OFF - every machine of that site (see --sites) loses power',
    'SITE number ON - they start again',
    'SITE number CUT - nothing passes between that site and the others',
  ],
  words: [2, 2],
  run: (context, [number = '', word = '']) => {
    const nodes = nodesOfSite(context, number);
    switch (word.toUpperCase()) {
      case 'OFF':
        return powerOff(context, nodes);
      case 'ON':
        return powerOn(context, nodes);
      case 'CUT': {
        const ports = context.act((world) => nodes.map((node) => world.ports()[node]));
        return faultOrders()['CUT']?.run(context, [ports.join(), '*']) ?? OK;
      }
      default:
        throw new Refusal(`usage: SITE ${SYNTAX}`);
    }
  },
};

function nodesOfSite(context: ControlContext, number: string): readonly number[] {
  const sites = context.act((world) => nodesBySite(world.setup, world.ports().length));
  if (sites.length === 0) throw new Refusal('there are no sites; start the bridge with --sites 2');
  const nodes = /^\d$/.test(number) ? sites[Number(number) - 1] : undefined;
  if (nodes === undefined)
    throw new Refusal(`'${number}' is no site; sites are 1 to ${sites.length}`);
  return nodes;
}

/** A machine that has no power already refuses, which is no mistake of whoever loses the site. */
function powerOff(context: ControlContext, nodes: readonly number[]): RespReply {
  context.act((world) => {
    for (const node of nodes) world.give({ type: 'host.powerCut', node });
  });
  return OK;
}

/** Each has to get its port back; one that cannot keeps no other from starting. */
async function powerOn(context: ControlContext, nodes: readonly number[]): Promise<RespReply> {
  const off = context.act((world) =>
    world.nodes().filter(({ index, state }) => nodes.includes(index) && state === 'off'),
  );
  const given = await Promise.all(
    off.map(async ({ index }) => context.give({ type: 'host.powerOn', node: index })),
  );
  const refusals = given.flatMap((one) => (one.ok ? [] : [one.error.text]));
  if (refusals.length > 0) throw new Refusal(refusals.join('; '));
  return OK;
}
