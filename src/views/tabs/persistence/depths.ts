/**
 * Pure helper functions for the durability data that the simulation worker reports for each node.
 */
import { DEPTH_FIELDS } from '../../../protocol/depthFields.ts';
import type { NodeIndex } from '../../../protocol/WorldInput.ts';

export const POLICIES = ['always', 'everysec', 'no'] as const;
export type Policy = (typeof POLICIES)[number];

export interface Durability {
  readonly node: NodeIndex;
  readonly hasAof: boolean;
  readonly executedUs: number;
  readonly writtenUs: number;
  readonly durableUs: number;
  readonly afterStop: number;
  readonly afterKill: number;
  readonly afterPowerCut: number;
  readonly policy: Policy;
  readonly syncsUs: readonly number[];
}

export function readDepth(row: readonly (string | number)[]): Durability {
  const at = (field: (typeof DEPTH_FIELDS)[number]): number =>
    Number(row[DEPTH_FIELDS.indexOf(field)]);
  return {
    node: at('node'),
    hasAof: at('hasAof') === 1,
    executedUs: at('executedUs'),
    writtenUs: at('writtenUs'),
    durableUs: at('durableUs'),
    afterStop: at('afterStop'),
    afterKill: at('afterKill'),
    afterPowerCut: at('afterPowerCut'),
    policy: POLICIES[at('policy')] ?? 'everysec',
    syncsUs: row.slice(DEPTH_FIELDS.indexOf('syncsUs')).map(Number),
  };
}

/** The possible lengths of the time axis, in seconds. Each is divisible into three equal parts. */
const SPANS_S = [3, 9, 30, 60] as const;

/**
 * Returns the shortest time axis, in seconds, that reaches back to the last durable write of every
 * node.
 */
export function spanOf(depths: readonly Durability[], nowUs: number): number {
  const oldestUs = Math.min(nowUs, ...depths.map(({ durableUs }) => durableUs));
  const neededS = (nowUs - oldestUs) / 1_000_000;
  return SPANS_S.find((span) => span > neededS) ?? 60;
}

/** Returns the position of a time on the axis, from 0 to 1. */
export function axisPositionOf(us: number, nowUs: number, spanS: number): number {
  return Math.min(1, Math.max(0, 1 - (nowUs - us) / (spanS * 1_000_000)));
}

/**
 * Returns the node that would lose the fewest acknowledged writes if all nodes lost power now. Ties
 * go to the master.
 */
export function bestSurvivor(depths: readonly Durability[]): Durability | undefined {
  return depths.reduce<Durability | undefined>(
    (best, depth) =>
      best === undefined || depth.afterPowerCut < best.afterPowerCut ? depth : best,
    undefined,
  );
}
