/** The control port's words that make time leap, or begin anew. */
import { PortRefused } from '../Doors.ts';
import { Refusal, type ControlContext } from './ControlContext.ts';
import { OK, type Order } from './Order.ts';

const DAY_MS = 86_400_000;
/** Sentinels that split their votes try again after six minutes, and may split them again. */
const SETTLED_MS = 30 * 60_000;

function leapUs(text = ''): number {
  const ms = /^\d{1,15}(\.\d{1,3})?$/.test(text) ? Number(text) : NaN;
  if (ms <= DAY_MS) return Math.round(ms * 1_000);
  const hint = ms > DAY_MS ? '; CLOCK lets keys expire after any time' : '';
  throw new Refusal(`ms must be a number from 0 to ${DAY_MS} (a day), not '${text}'${hint}`);
}

/** @returns ms that it took */
async function settle(context: ControlContext, ms = String(SETTLED_MS)): Promise<number> {
  let reason: string | null = null;
  const us = await context.leap(leapUs(ms), (world) => (reason = world.whyUnsettled()) === null);
  if (us === null) throw new Refusal(`not settled within ${ms} ms: ${String(reason)}`);
  return us / 1_000;
}

export const TIME_ORDERS: Readonly<Record<string, Order>> = {
  ADVANCE: {
    syntax: 'ms',
    forms: ['ADVANCE ms - so much time passes in the world, as fast as it goes'],
    words: [1, 1],
    run: (context, [ms]) => context.leap(leapUs(ms), () => false).then(() => OK),
  },
  SETTLED: {
    syntax: '[ms]',
    forms: [
      'SETTLED [ms] - time leaps until views agree and replicas have everything, by so many ms at most',
    ],
    words: [0, 1],
    run: (context, [ms]) => settle(context, ms).then(() => OK),
    data: (context, [ms]) => settle(context, ms),
  },
  RESET: {
    syntax: '',
    forms: ['RESET - the world is as at its start, on the same ports; all connections end'],
    words: [0, 0],
    run: async (context) => {
      await context.reset().catch((thrown: unknown) => {
        throw thrown instanceof PortRefused ? new Refusal(thrown.message) : thrown;
      });
      return OK;
    },
  },
};
