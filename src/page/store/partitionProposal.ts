/** A partition that waits for the user to confirm it, and to choose the side of the clients. */
import {
  defaultClientSides,
  partitionInputs,
  type InstanceSide,
  type Partition,
} from '../../model/protocol/network/Partition.ts';
import type { NodeGroup } from '../../model/protocol/network/Reachability.ts';
import type { WorldInput } from '../../model/protocol/WorldInput.ts';
import { giveTogether } from './actions.ts';
import type { RunSession } from './session/session.ts';
import { createRunStore } from './session/scoped.ts';
import { useScopedStore } from './session/context.ts';

interface ProposalOptions {
  /** The sides of the instances, if they are not to begin with the default ones. */
  readonly clients?: readonly InstanceSide[];
  /** The IDs of the cuts that the partition replaces. */
  readonly replaces?: readonly number[];
  readonly onConfirm?: () => void;
}

export type ProposedPartition = Partition & Omit<ProposalOptions, 'clients'>;

export const proposalStore = createRunStore<{ readonly proposal: ProposedPartition | null }>(
  () => ({
    proposal: null,
  }),
  cancelOnChange,
);

export function useProposal(): ProposedPartition | null {
  return useScopedStore(proposalStore, ({ proposal }) => proposal);
}

/** Shows the partition, which takes effect only when the user confirms it. */
export function proposePartition(
  session: RunSession,
  sides: readonly NodeGroup[],
  options: ProposalOptions = {},
): void {
  const { summary } = session.state;
  if (summary === null) return;
  const { clients = defaultClientSides(summary, sides) } = options;
  proposalStore.set(session, { proposal: { ...options, sides, clients } });
}

export function setClientSide(session: RunSession, instance: number, side: InstanceSide): void {
  proposalStore.set(session, ({ proposal }) => ({
    proposal: proposal && { ...proposal, clients: proposal.clients.with(instance, side) },
  }));
}

export function cancelProposal(session: RunSession): void {
  proposalStore.set(session, { proposal: null });
}

/** There are no inputs if the proposal separates nothing. A cut that has healed since is left out. */
export function proposalInputs(
  session: RunSession,
  proposal: ProposedPartition,
): readonly WorldInput[] {
  const { summary } = session.state;
  const cuts = summary === null ? [] : partitionInputs(summary, proposal);
  const heals = (summary?.faults ?? []).flatMap(({ id }): readonly WorldInput[] =>
    proposal.replaces?.includes(id) ? [{ type: 'link.heal', fault: id }] : [],
  );
  return cuts.length === 0 ? [] : [...heals, ...cuts];
}

export async function confirmProposal(session: RunSession): Promise<void> {
  const { proposal } = proposalStore.get(session);
  const inputs = proposal === null ? [] : proposalInputs(session, proposal);
  if (inputs.length === 0) return;
  cancelProposal(session);
  proposal?.onConfirm?.();
  await giveTogether(session, inputs);
}

/** The sides of a proposal describe the present nodes and instances. */
function cancelOnChange(session: RunSession): void {
  session.subscribe(({ summary }, before) => {
    const hasChanged =
      summary?.nodes.length !== before.summary?.nodes.length ||
      summary?.clients.instances?.length !== before.summary?.clients.instances?.length;
    if (hasChanged && proposalStore.get(session).proposal !== null) cancelProposal(session);
  });
}
