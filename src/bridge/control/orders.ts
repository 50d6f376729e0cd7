/**
 * The words of the control port: what each does to the world, and what it answers. Those of faults come
 * from their rows, but for HEAL and LATENCY, which also set the network's own latency.
 */
import type { RespReply } from '../../engine/RespReader.ts';
import { CLIENT_ORDERS } from './clientOrders.ts';
import { nodeAt, Refusal, sidesAt, type ControlContext } from './ControlContext.ts';
import { faultOrders } from './faultOrders.ts';
import { slowInput, wholeLatency } from './latencyOrder.ts';
import { logText } from './logText.ts';
import { OK, type Order } from './Order.ts';
import { OWNER_ORDERS } from './ownerOrders.ts';
import { readLines, RUN_ORDERS, writeNewFile } from './runOrders.ts';
import { SITE_ORDER } from './siteOrder.ts';
import { statusData } from './statusData.ts';
import { statusText } from './statusText.ts';
import { TIME_ORDERS } from './timeOrders.ts';

function heal(context: ControlContext, [which = 'all']: readonly string[]): RespReply {
  if (which.toLowerCase() === 'all') {
    context.act((world) => {
      // Nothing to heal is no mistake of whoever heals everything.
      world.give({ type: 'link.heal', fault: 'all' });
      world.give({ type: 'network.latency', latencyUs: world.setup.network.latencyUs });
      world.give({ type: 'outside.endErrors' });
    });
    return OK;
  }
  if (!/^\d{1,9}$/.test(which))
    throw new Refusal(`'${which}' is no fault; HEAL takes ALL or a number that STATUS shows`);
  const given = context.act((world) => world.give({ type: 'link.heal', fault: Number(which) }));
  if (!given.ok) throw new Refusal(`there is no fault ${which}; STATUS shows those in force`);
  return OK;
}

function latency(context: ControlContext, [ms, a, b]: readonly string[]): RespReply {
  const addedUs = wholeLatency(ms);
  if (a === undefined) {
    context.act((world) => {
      const latencyUs = addedUs === 0 ? world.setup.network.latencyUs : addedUs;
      world.give({ type: 'network.latency', latencyUs });
    });
    return OK;
  }
  if (b === undefined) throw new Refusal('LATENCY takes one time for all, or a time and two nodes');
  return slowInput(context, sidesAt(context, a, b), addedUs);
}

function status(context: ControlContext): RespReply {
  return { format: 'txt', text: context.act((world) => statusText(world)) };
}

function log(context: ControlContext, [port, lines = '50']: readonly string[]): RespReply {
  const node = nodeAt(context, port);
  return { format: 'txt', text: context.act((world) => logText(world, node, readLines(lines))) };
}

/** redis-cli puts what is called INFO on the screen line by line; any other text it quotes there. */
function info(context: ControlContext, [word = 'STATUS', ...words]: readonly string[]): RespReply {
  const name = word.toUpperCase();
  if (name === 'STATUS' && words.length === 0) return status(context);
  if (name === 'LOG' && words.length > 0) return log(context, words);
  throw new Refusal('usage: INFO [LOG port [lines]]');
}

function saveWorkload(context: ControlContext, [file = '']: readonly string[]): RespReply {
  const { text, commands } = context.recorder().write();
  return { simple: `${commands} commands saved to ${writeNewFile(file, text)}` };
}

export const ORDERS: Readonly<Record<string, Order>> = {
  ...faultOrders(),
  SITE: SITE_ORDER,
  HEAL: {
    syntax: '[ALL|number]',
    forms: [
      'HEAL [ALL|number] - undoes every cut, latency and forced error, or the fault of that number',
    ],
    words: [0, 1],
    run: heal,
  },
  LATENCY: {
    syntax: 'ms [a b]',
    forms: [
      'LATENCY ms [a b] - one-way latency between all nodes, or added between a and b; 0 takes it back',
    ],
    words: [1, 3],
    run: latency,
  },
  STATUS: {
    syntax: '',
    forms: ['STATUS - nodes, faults and latency'],
    words: [0, 0],
    run: status,
    data: (context) => context.act(statusData),
  },
  INFO: {
    syntax: '[LOG port [lines]]',
    forms: [
      'INFO [LOG port [lines]] - STATUS, or LOG, for a terminal: redis-cli prints it line by line',
    ],
    words: [0, 3],
    run: info,
  },
  LOG: {
    syntax: 'port [lines]',
    forms: ['LOG port [lines] - the end of what it logged, with the seconds that STATUS counts'],
    words: [1, 2],
    run: log,
  },
  'SAVE-WORKLOAD': {
    syntax: 'file',
    forms: ['SAVE-WORKLOAD file - saves what clients sent, for a replay in the page'],
    words: [1, 1],
    run: saveWorkload,
  },
  ...CLIENT_ORDERS,
  ...TIME_ORDERS,
  ...OWNER_ORDERS,
  ...RUN_ORDERS,
};
