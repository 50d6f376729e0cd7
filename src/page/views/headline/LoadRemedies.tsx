/** The headline's actions while the workload causes a problem. */
import { useT } from '../shared/language/useT.ts';
import { describeLoadEffect } from '../../../text/sentences/loadRemedies/describeLoadEffect.ts';
import { useOffersAdding } from '../../store/offersOperations.ts';
import { Action } from './Action.ts';
import type { LoadRemedy } from '../../../model/protocol/LoadRemedy.ts';
import { applyRemedy } from '../../store/headline/applyRemedy.ts';
import { addShard, startOperation } from '../../store/operations.ts';
import { useLoadRemedies } from './useLoadRemedies.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useSession } from '../../store/session/context.ts';

export function LoadRemedies() {
  const session = useSession();
  const t = useT();
  const remedies = useLoadRemedies();
  const canAdd = useOffersAdding();
  return remedies
    .filter(({ kind }) => canAdd || kind !== 'addShard')
    .map((remedy, at) => {
      const { kind, effect } = remedy;
      // Eviction deletes data, so it is offered but not recommended.
      const isRecommended =
        at === 0 && effect !== null && effect.helps !== 'no' && kind !== 'evict';
      return (
        <Action
          key={kind}
          label={t(`loadRemedies.${kind}`)}
          rank="control"
          look={isRecommended ? 'strong' : 'plain'}
          consequence={describeLoadEffect(remedy, t)}
          onSelect={() => applyLoadRemedy(session, remedy)}
        />
      );
    });
}

function applyLoadRemedy(session: RunSession, { kind, inputs }: LoadRemedy): void {
  if (kind === 'addShard') void addShard(session);
  else if (kind === 'rebalance') void startOperation(session, { kind });
  else void applyRemedy(session, { inputs });
}
