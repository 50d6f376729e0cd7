/** Control commands that fast-forward or reset the simulation. */
import { DAY_MS } from '../../../model/base/timeUnits.ts';
import { PortRefused } from '../Listeners.ts';
import { ControlRefusal, requireOpenPorts, type ControlContext } from './ControlContext.ts';
import { OK, type ControlCommand } from './ControlCommand.ts';

/**
 * Default time limit of the SETTLED control command, which fast-forwards until the deployment is
 * stable. The limit is long because Sentinels wait six minutes to retry after a split vote, and the
 * vote may split again.
 */
export const SETTLED_MS = 30 * 60_000;

export function parseDurationUs(text = ''): number {
  const ms = /^\d{1,15}(\.\d{1,3})?$/.test(text) ? Number(text) : NaN;
  if (ms <= DAY_MS) return Math.round(ms * 1_000);
  const hint = ms > DAY_MS ? '; use CLOCK to expire keys with a longer TTL' : '';
  throw new ControlRefusal(`ms must be a number from 0 to ${DAY_MS} (a day), not '${text}'${hint}`);
}

/** @returns the simulated time that the deployment took to converge, in ms */
export async function settle(context: ControlContext, ms = String(SETTLED_MS)): Promise<number> {
  let reason: string | null = null;
  const us = await context.fastForward(
    parseDurationUs(ms),
    (world) => (reason = world.whyUnsettled()) === null,
  );
  if (us === null) throw new ControlRefusal(`not settled within ${ms} ms: ${String(reason)}`);
  requireOpenPorts(context);
  return us / 1_000;
}

export const TIME_COMMANDS: Readonly<Record<string, ControlCommand>> = {
  ADVANCE: {
    syntax: 'ms',
    forms: ['ADVANCE ms - fast-forward simulated time by ms'],
    words: [1, 1],
    run: (context, [ms]) => context.advance(parseDurationUs(ms)).then(() => OK),
  },
  IDLE: {
    syntax: 'ms',
    forms: [
      'IDLE ms - let ms pass as SETTLED does, and return 1 if the next wait takes real time because of a client',
    ],
    words: [1, 1],
    run: async (context, [ms]) => {
      await context.fastForward(parseDurationUs(ms), () => false);
      return Number(context.waitsForClients());
    },
  },
  SETTLED: {
    syntax: '[ms]',
    forms: [
      'SETTLED [ms] - fast-forward, by at most ms, until all nodes agree and all replicas are in sync',
    ],
    words: [0, 1],
    run: (context, [ms]) => settle(context, ms).then(() => OK),
    data: (context, [ms]) => settle(context, ms),
  },
  'FAST-FORWARD': {
    syntax: 'ON|OFF|AUTO',
    forms: [
      "FAST-FORWARD ON|OFF|AUTO - with OFF, commands wait in real time, so that the clients' timers keep up; with AUTO, all but ADVANCE do while a client is connected",
    ],
    words: [1, 1],
    run: (context, [word = '']) => {
      const skipping = (['on', 'off', 'auto'] as const).find((one) => one === word.toLowerCase());
      if (skipping === undefined) throw new ControlRefusal('usage: FAST-FORWARD ON|OFF|AUTO');
      context.setSkipping(skipping);
      return OK;
    },
  },
  RESET: {
    syntax: '',
    forms: [
      'RESET - restore the initial state on the same ports, and close all client connections',
    ],
    words: [0, 0],
    run: async (context) => {
      await context.reset().catch((thrown: unknown) => {
        throw thrown instanceof PortRefused ? new ControlRefusal(thrown.message) : thrown;
      });
      return OK;
    },
  },
};
