/**
 * Applies one seed's random steps to a real and a simulated cluster.
 *
 * These may differ, because they depend on time or chance:
 * - times, message counts, and the order of nodes and of a master's replicas (`Table.ts`,
 *   `tablesText.ts`);
 * - shard IDs, although the nodes that share a shard must be the same (`Table.ts`);
 * - offsets, as long as both are zero or both are nonzero (`Table.ts`);
 * - the current link state of a PFAIL node (`Table.ts`), and its failure report count
 *   (`replyText.ts`);
 * - the number of epochs that failed elections have used (`Convergence.ts`).
 *
 * These are never generated: the failure of a master with several replicas, because any could be
 * elected; a meeting of clusters that share several epochs (`acquaintance.ts`); and slot migration,
 * manual failover and replica migration.
 */
import { reportUnrepeated } from '../reportUnrepeated.ts';
import type { Difference } from './Difference.ts';
import { drawnSteps, runScript, type Outcome } from './runScript.ts';
import type { Scene } from './Scene.ts';
import { shorten } from './shorten.ts';

export interface Comparison {
  readonly steps: number;
  /** The reproducible difference, or an empty string if there is none. */
  readonly report: string;
  /** See `Outcome.leftOut`. */
  readonly leftOut?: string | undefined;
}

/** How often a seed is restarted after a difference that did not recur. */
const TRIES = 4;

export async function compareSeed(
  scene: Scene,
  steps: number,
  shortenMs: number,
): Promise<Comparison> {
  let outcome = await runScript(scene, drawnSteps(scene, steps));
  for (let tries = 0; outcome.difference !== null; tries++) {
    const again = await runScript(scene, drawnSteps(scene, steps, outcome.steps));
    const isRepeated = again.difference !== null && again.steps.length <= outcome.steps.length;
    if (isRepeated || tries >= TRIES) {
      const shortest = await shorten(scene, again.difference === null ? outcome : again, shortenMs);
      return { steps: outcome.steps.length, report: reportOf(scene, shortest) };
    }
    reportUnrepeated(reportOf(scene, outcome));
    outcome = again;
  }
  return { steps: outcome.steps.length, report: '', leftOut: outcome.leftOut };
}

function reportOf({ seed }: Scene, { steps, difference }: Outcome): string {
  const { real, simulated } = difference as Difference;
  return [`seed ${seed}:`, ...steps, '-- real', real, '-- simulated', simulated].join('\n');
}
