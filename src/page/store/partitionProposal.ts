/** A partition that waits for the user to confirm it, and to choose the side of the clients. */
import { createStore, useStore } from 'zustand';
import {
  defaultClientSides,
  partitionInputs,
  type InstanceSide,
  type Partition,
} from '../../model/protocol/network/Partition.ts';
import type { NodeGroup } from '../../model/protocol/network/Reachability.ts';
import type { WorldInput } from '../../model/protocol/WorldInput.ts';
import { giveTogether } from './actions.ts';
import { runStore } from './run.ts';

interface ProposalOptions {
  /** The sides of the instances, if they are not to begin with the default ones. */
  readonly clients?: readonly InstanceSide[];
  /** The IDs of the cuts that the partition replaces. */
  readonly replaces?: readonly number[];
  readonly onConfirm?: () => void;
}

export type ProposedPartition = Partition & Omit<ProposalOptions, 'clients'>;

export const proposalStore = createStore<{ readonly proposal: ProposedPartition | null }>(() => ({
  proposal: null,
}));

export function useProposal(): ProposedPartition | null {
  return useStore(proposalStore, ({ proposal }) => proposal);
}

/** Shows the partition, which takes effect only when the user confirms it. */
export function proposePartition(sides: readonly NodeGroup[], options: ProposalOptions = {}): void {
  const { summary } = runStore.getState();
  if (summary === null) return;
  const { clients = defaultClientSides(summary, sides) } = options;
  proposalStore.setState({ proposal: { ...options, sides, clients } });
}

export function setClientSide(instance: number, side: InstanceSide): void {
  proposalStore.setState(({ proposal }) => ({
    proposal: proposal && { ...proposal, clients: proposal.clients.with(instance, side) },
  }));
}

export function cancelProposal(): void {
  proposalStore.setState({ proposal: null });
}

/** There are no inputs if the proposal separates nothing. A cut that has healed since is left out. */
export function proposalInputs(proposal: ProposedPartition): readonly WorldInput[] {
  const { summary } = runStore.getState();
  const cuts = summary === null ? [] : partitionInputs(summary, proposal);
  const heals = (summary?.faults ?? []).flatMap(({ id }): readonly WorldInput[] =>
    proposal.replaces?.includes(id) ? [{ type: 'link.heal', fault: id }] : [],
  );
  return cuts.length === 0 ? [] : [...heals, ...cuts];
}

export async function confirmProposal(): Promise<void> {
  const { proposal } = proposalStore.getState();
  const inputs = proposal === null ? [] : proposalInputs(proposal);
  if (inputs.length === 0) return;
  cancelProposal();
  proposal?.onConfirm?.();
  await giveTogether(inputs);
}

// The sides of a proposal describe the nodes and the instances of one run.
runStore.subscribe(({ generation, summary }, before) => {
  const hasChanged =
    generation !== before.generation ||
    summary?.nodes.length !== before.summary?.nodes.length ||
    summary?.clients.instances?.length !== before.summary?.clients.instances?.length;
  if (hasChanged && proposalStore.getState().proposal !== null) cancelProposal();
});
