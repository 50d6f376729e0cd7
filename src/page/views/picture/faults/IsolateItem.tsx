import type { ReactNode } from 'react';
import {
  defaultClientSides,
  partitionInputs,
  sidesAround,
  type InstanceSide,
} from '../../../../model/protocol/network/Partition.ts';
import { nameClients } from '../../../../text/sentences/headline/nameSide.ts';
import { giveTogether } from '../../../store/actions.ts';
import { planFault } from '../../../store/runFault.ts';
import { DropItem } from '../../../ui/DropMenu.tsx';
import { useT, type T } from '../../shared/language/useT.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

interface IsolateItemProps {
  readonly nodes: readonly number[];
  readonly keys?: string | undefined;
  readonly note?: string;
  readonly children: ReactNode;
}

/** A menu item that isolates nodes at once, because its label already says where the clients will be. */
export function IsolateItem({ nodes, children, ...rest }: IsolateItemProps) {
  const session = useSession();
  const t = useT();
  const summary = useRun((run) => run.summary);
  const plan = planFault(session, 'isolate', nodes);
  const clients =
    summary && plan.canAct && defaultClientSides(summary, sidesAround(summary, nodes));
  return (
    <DropItem
      {...rest}
      {...(clients && { description: describeClientSides(t, clients) })}
      leadsTo="main"
      whyNot={plan.canAct ? null : t(`notices.whyNot_${plan.whyNot}`)}
      onSelect={() => void isolate(session, nodes)}
    >
      {children}
    </DropItem>
  );
}

/** Isolates nodes, with the clients on their default sides. */
export async function isolate(session: RunSession, nodes: readonly number[]): Promise<void> {
  const { summary } = session.state;
  if (summary === null) return;
  const sides = sidesAround(summary, nodes);
  await giveTogether(
    session,
    partitionInputs(summary, { sides, clients: defaultClientSides(summary, sides) }),
  );
}

/** @param clients the side of each instance, where 0 is the isolated side */
export function describeClientSides(t: T, clients: readonly InstanceSide[]): string {
  if (clients.every((side) => side === 'both')) return t('faults.clientsReachBoth');
  return ([0, 1, 'both'] as const)
    .flatMap((side) => {
      const instances = [...clients.keys()].filter((instance) => clients[instance] === side);
      const params = { clients: nameClients(instances, t) };
      return instances.length === 0 ? [] : t(`faults.clientsOn_${side}`, params);
    })
    .join(' · ');
}
