/**
 * Runs a real and a simulated Sentinel side by side, for `npm run conformance -- --sentinel --seeds
 * 10`.
 */
import { compareSentinels } from './compareSentinels.ts';

export interface SentinelSeeds {
  readonly from: number;
  readonly seeds: number;
  /** The number of commands per seed. */
  readonly commands: number;
}

/** @returns the number of seeds that produced a difference */
export async function compareSentinelSeeds(
  { from, seeds, commands }: SentinelSeeds,
  print: (text: string) => void,
): Promise<number> {
  let differing = 0;
  let sent = 0;
  for (let seed = from; seed < from + seeds; seed++) {
    const outcome = await compareSentinels(seed, commands);
    sent += outcome.commands;
    if (outcome.difference === '') continue;
    differing++;
    print(`seed ${seed}\n${outcome.difference}\n`);
  }
  print(`${sent} commands, ${differing} differences`);
  return differing;
}
