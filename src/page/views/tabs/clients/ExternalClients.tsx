import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { ExternalClientGroup } from '../../../../model/protocol/ExternalClients.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { NameList } from '../../shared/largeCluster/NameList.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { mergeClientGroups } from './mergeClientGroups.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './Clients.module.css';

/**
 * Lists external clients that are rejected, blocked, connected to a replaced master, or subscribed.
 * Renders nothing if there are none.
 */
export function ExternalClients() {
  const session = useSession();
  const t = useT();
  const programs = useRun(({ summary }) => summary?.programs);
  const isLarge = useIsLargeCluster();
  if (programs === undefined || programs.length === 0) return null;
  const rows = isLarge
    ? mergeClientGroups(programs)
    : programs.map((first) => ({ first, others: [] }));
  return (
    <BoardSection title={t('clients.programs')} isWide>
      <ul className={styles.programs}>
        {rows.map(({ first: group, others }) => {
          const { node, state, about } = group;
          return (
            <li key={`${node} ${state} ${about}`}>
              <strong>{nameOf(session, node)}</strong>
              <div>
                {describeClientGroup(group, t)}
                {(state === 'replaced' || state === 'behind') && (
                  <small>{t(`clients.change_${state}`)}</small>
                )}
                <NameList title={t('clients.sameAt')} nodes={others} />
              </div>
            </li>
          );
        })}
      </ul>
    </BoardSection>
  );
}

function describeClientGroup(
  { state, about, count, callers, lastedUs }: ExternalClientGroup,
  t: T,
): string {
  const connections = t('clients.connections', { count });
  const names = [...callers, ...(count > callers.length ? ['…'] : [])];
  const who = state === 'behind' ? connections : t('clients.callers', { connections, names });
  const facts = {
    about,
    who,
    times: count,
    caller: callers[0] ?? '',
    lasted: formatDuration(lastedUs),
  };
  return t(`clients.program_${state}`, facts);
}
