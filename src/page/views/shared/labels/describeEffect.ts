import type { T } from '../language/useT.ts';
import type { FaultAction } from '../../../../model/protocol/faults/faults.table.ts';
import { containerAround } from '../../../store/lab/labMachines.ts';
import type { RunSession } from '../../../store/session/session.ts';

const DOCKER_ACTIONS = ['kill', 'stop', 'pause', 'resume', 'restart'] as const;

/** Describes a fault's effect on these nodes, in Docker's terms if all of them are in containers. */
export function describeEffect(
  session: RunSession,
  t: T,
  action: FaultAction,
  nodes: readonly number[],
): string {
  const { summary } = session.state;
  const own = DOCKER_ACTIONS.find((one) => one === action);
  return own && nodes.length > 0 && nodes.every((node) => containerAround(summary, node))
    ? t(`faults.container_${own}`)
    : t(`fault.signal_${action}`);
}
