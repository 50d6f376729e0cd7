import type { T } from '../shared/language/useT.ts';
import { ReplLink } from '../../../model/protocol/Frame.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import type { NodeSummary } from '../../../model/protocol/Summary.ts';
import { isClusterRun, type RunState } from '../../store/run.ts';
import { roleOf, type NodeFacts } from '../../store/nodeFacts.ts';
import { shownServer } from '../../store/nodeServers.ts';
import { sentinelStateOf } from '../../store/headline/sentinelState.ts';
import { stateText } from '../shared/labels/stateText.ts';
import type { RunSession } from '../../store/session/session.ts';

/** Describes a node in one line, for screen readers and the tooltip. */
export function describeNode(
  session: RunSession,
  t: T,
  index: number,
  fact: NodeFacts | null,
  cards: readonly NodeSummary[],
  run: Pick<RunState, 'setup' | 'summary'> = session.state,
): string {
  const name = cards[index]?.name ?? String(index);
  if (!fact) return name;
  const master = cards[fact.master]?.name;
  const server = shownServer(run, index);
  const version = server === null ? [] : [SERVER_LABELS[server]];
  if (fact.isSentinel) {
    const opinion = sentinelStateOf(run, index);
    const says =
      opinion === null ? [] : [t(`sentinels.${opinion.verdict}`, { name: opinion.master })];
    return [name, t('stage.sentinel'), stateText(t, fact), ...says, ...version].join(', ');
  }
  const role = fact.isMaster
    ? t(`stage.${roleOf(fact)}`)
    : master
      ? t('stage.replicaOf', { name: master })
      : t('stage.replica');
  const isCluster = isClusterRun(run);
  const slots = !isCluster
    ? ''
    : fact.slots > 0
      ? t('headline.slots', { count: fact.slots })
      : t('stage.noSlots');
  const flags = [
    fact.pfailSeen > 0 || fact.failSeen > 0
      ? t('stage.hover_believes', { pfail: fact.pfailSeen, fail: fact.failSeen })
      : '',
    !fact.isMaster && fact.replLink !== ReplLink.connected ? t('stage.noLink') : '',
  ];
  const parts = [name, role, fact.isMaster ? slots : '', stateText(t, fact), ...flags, ...version];
  return parts.filter(Boolean).join(', ');
}
