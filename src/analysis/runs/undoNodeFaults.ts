import type { NodeState } from '../../model/protocol/faults/FaultRow.ts';
import { FAULT_ROWS } from '../../model/protocol/faults/faults.table.ts';
import type { RunSetup } from '../../model/protocol/RunSetup.ts';
import type { RunSummary } from '../../model/protocol/Summary.ts';
import type { NodeIndex, WorldInput } from '../../model/protocol/WorldInput.ts';
import type { ServiceStatus } from '../../simulator/engine/index.ts';

/** Returns the inputs that end the active power cuts, pauses, and disk, clock and DNS faults. */
export function undoNodeFaults(
  { nodeFaults, nodes }: RunSummary,
  states: ServiceStatus['states'],
  setup: RunSetup,
): readonly WorldInput[] {
  const nodesIn = (state: NodeState): readonly NodeIndex[] =>
    [...states.keys()].filter((node) => states[node] === state);
  return [
    ...onePerHost(nodesIn('off'), setup).map((node) => ({ type: 'host.powerOn', node }) as const),
    ...nodesIn('paused').map((node) => ({ type: 'node.resume', node }) as const),
    ...nodeFaults.flatMap(({ type, node }) => {
      const by = FAULT_ROWS[type].undoneBy;
      return by === undefined || nodes[node] === undefined
        ? []
        : ({ type: by, node } as WorldInput);
    }),
  ];
}

/**
 * Returns one node per host: the first of the given nodes on that host. A node that was added
 * during the run has a host of its own.
 */
function onePerHost(nodes: readonly NodeIndex[], { processes }: RunSetup): readonly NodeIndex[] {
  const hosts = nodes.map((node) => processes[node]?.host);
  return nodes.filter((_, at) => hosts[at] === undefined || hosts.indexOf(hosts[at]) === at);
}
