/** Builds the run for a layout. The page's form and `twinOf` both end here. */
import type { CountedSetup } from '../../../protocol/CountedSetup.ts';
import { expandSetup } from '../../setup/expandSetup.ts';
import { runOfNodes, SETTLED_US } from '../clusterNodes/runOfNodes.ts';
import type { Layout } from './Layout.ts';
import { runOfGroups } from './runOfGroups.ts';
import type { TwinRun } from './TwinRun.ts';

export function runOfLayout(counted: CountedSetup, layout: Layout): TwinRun {
  const { mode, nodes } = layout;
  if (mode !== 'cluster') return runOfGroups(counted, layout);
  if (nodes === null) {
    const atUs = counted.settled ? SETTLED_US : 0;
    return { setup: expandSetup(counted), inputs: [], atUs, places: [], labels: [] };
  }
  const run = runOfNodes(nodes, counted, counted.config, counted.settled ? 'settled' : 'cold');
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const named = run.setup.processes.flatMap(({ name, files }) => {
    const id = typeof files?.nodesConf === 'object' ? files.nodesConf.id : undefined;
    const label = byId.get(id ?? '')?.label;
    return label === undefined ? [] : [[label, name] as const];
  });
  return { ...run, places: named, labels: named.map(([label]) => label) };
}
