/** Checks for the phrases about nodes that join or leave. */
import { listNewNodes } from '../../../src/model/protocol/operationNodes.ts';
import { listUnended } from '../evidence/operations.ts';
import { differs, unless, type Checks, type Verdict } from '../Judgement.ts';
import type { CardClaim } from './CardClaim.ts';

const isJoining = ({ run, now, node }: CardClaim): Verdict =>
  unless(listUnended(run).flatMap(listNewNodes).includes(node), 'no operation is adding it') ??
  unless(!now.isCluster || !now.owners().includes(node), 'it owns slots');

function wrongMaster({ run, now, node, named }: CardClaim): Verdict {
  if (now.masterOf(node) >= 0) return differs(named, now.masterOf(node), 'its master in ROLE');
  return unless(
    listUnended(run).some((one) =>
      one.kind === 'addShard'
        ? one.node === named && one.replicas.includes(node)
        : one.kind === 'addReplica' && one.node === node && one.master === named,
    ),
    'its operation names another master',
  );
}

export const OPERATION_CHECKS: Checks<CardClaim> = {
  'cards.role_joining': isJoining,
  'cards.role_joiningReplica': (claim) => isJoining(claim) ?? wrongMaster(claim),
  'cards.role_leaving': ({ run, node }) =>
    unless(
      listUnended(run).some((one) => one.kind === 'remove' && one.nodes.includes(node)),
      'no operation is removing it',
    ),
};
