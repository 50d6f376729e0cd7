/** Simulates the two runs of Compare, and leaves each open in its worker. */
import { mapBoth } from '../../../analysis/runs/compare/both.ts';
import type { RepeatedRun } from '../../../analysis/runs/trial/RepeatedRun.ts';
import { Repeater, repeatPair } from '../../../analysis/runs/trial/Repeater.ts';
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import type { Both, RunPair } from '../../../model/protocol/RunPair.ts';
import type { SideHost } from './SideHost.ts';
import { subscribeToSections } from '../link/subscriptions.ts';

export interface SimulatedRun extends RepeatedRun {
  readonly host: SideHost;
}

const SECTIONS = { beliefs: true, packets: true };

/** @throws InputError */
export async function showPair(
  pair: RunPair,
  hosts: Both<SideHost>,
  minLengthUs = 0,
): Promise<Both<SimulatedRun>> {
  const repeaters = mapBoth(pair, (run, side) => new Repeater(run, hosts[side]));
  const runs = await repeatPair(repeaters, minLengthUs);
  return Promise.all(mapBoth(runs, (run, side) => show(run, hosts[side])));
}

async function show(run: RepeatedRun, host: SideHost): Promise<SimulatedRun> {
  const { summary } = run;
  // The cards follow the shard that had the worst outcome.
  const writesOf = summary.unsafeGroups[0]?.node ?? failoversOf(summary)[0]?.master ?? 0;
  subscribeToSections(host.workspace, { ...SECTIONS, writesOf });
  // The worker sends the trace before the summary of the same time.
  await host.show(summary.nowUs);
  return { ...run, host };
}
