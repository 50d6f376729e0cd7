/** Builds the run for a layout. The page's form and `twinOf` both end here. */
import type { CountedSetup } from '../../../model/protocol/CountedSetup.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { withSupervisionOptions } from '../../../model/formats/settings/withSupervision.ts';
import { expandSetup } from '../../../model/formats/setup/expandSetup.ts';
import { findUnlocatedNodes } from '../texts/clusterNodes/loopbackNodes.ts';
import { addressOfLine } from '../texts/reachability/AddressFacts.ts';
import { runOfNodes, SETTLED_US } from './runOfNodes.ts';
import type { TwinLayout } from './TwinLayout.ts';
import { runOfGroups } from './runOfGroups.ts';
import { runOfShards } from './runOfShards.ts';
import { identitiesOf, type TwinRun } from './TwinRun.ts';
import { withApproximations } from './withApproximations.ts';
import { withOwnServers } from './withOwnServers.ts';

export function runOfLayout(
  counted: CountedSetup,
  layout: TwinLayout,
  isOneServer = false,
): TwinRun {
  const built = buildRun(counted, layout);
  const run = isOneServer ? built : withApproximations(withOwnServers(built), layout.release);
  return { ...run, setup: withSharedSupervision(run.setup) };
}

/** States the options that all processes have only once. A node that is added later then has them too. */
function withSharedSupervision(setup: RunSetup): RunSetup {
  const all = setup.processes.map(({ supervision = {} }) => new Map(Object.entries(supervision)));
  const shared = [...(all[0] ?? [])].filter(([name, value]) =>
    all.every((one) => JSON.stringify(one.get(name)) === JSON.stringify(value)),
  );
  return shared.length === 0 ? setup : withSupervisionOptions(setup, Object.fromEntries(shared));
}

function buildRun(counted: CountedSetup, layout: TwinLayout): TwinRun {
  const { mode, nodes } = layout;
  if (mode !== 'cluster') return runOfGroups(counted, layout);
  if (layout.groups.length > 0) return runOfShards(counted, layout);
  if (nodes === null) {
    const atUs = counted.settled ? SETTLED_US : 0;
    return { setup: expandSetup(counted), inputs: [], atUs, places: [], ...identitiesOf([]) };
  }
  const run = runOfNodes(nodes, counted, counted.config, counted.settled ? 'settled' : 'cold');
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const lines = run.setup.processes.map(({ files }) =>
    typeof files?.nodesConf === 'object' ? byId.get(files.nodesConf.id ?? '') : undefined,
  );
  const unlocated = new Set(findUnlocatedNodes(nodes));
  const places = run.setup.processes.flatMap(({ name }, at): TwinRun['places'] => {
    const line = lines[at];
    const address = line && unlocated.has(line) && addressOfLine(line);
    return address ? [[address, name]] : [];
  });
  return { ...run, places, ...identitiesOf(lines.map((line) => line ?? {})) };
}
