/** The sections of a large cluster's node list. Empty sections are omitted. */
import { nodesMarked } from '../../../charts/large/exceptions.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { membersOf } from '../../../charts/large/shardMembers.ts';
import { NodeMark, type ClusterStatus } from '../../../charts/large/ClusterStatus.ts';
import { useT } from '../../shared/language/useT.ts';
import { ElectionPhase, ProcessState } from '../../../../model/protocol/Frame.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import { nameObstacle } from '../../../../text/sentences/headline/obstacleWords.ts';
import { roleOf, useNodeFacts } from '../../../store/nodeFacts.ts';
import { selectGroup, useSelection } from '../../../store/selection.ts';
import { LiveText } from '../../shared/live/LiveText.tsx';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { describeSiteProblem, siteOfGroup } from '../../shared/largeCluster/describeSite.ts';
import { siteName } from '../../shared/largeCluster/siteName.ts';
import { usePicked } from '../../shared/runData/usePicked.ts';
import styles from './LargeNodeList.module.css';
import { NodeRows, Section } from './LargeRows.tsx';
import { liveFact } from './NodeList.tsx';
import list from './NodeList.module.css';
import { stateText } from '../../shared/labels/stateText.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

interface Now {
  readonly cluster: LargeCluster;
  readonly status: ClusterStatus;
}

/**
 * Lists the nodes that need manual action. The section is shown even when empty, because it is
 * useful to know that nothing needs attention.
 */
export function NeedsAttention({ cluster, status }: Now) {
  const t = useT();
  const reasons = new Map(
    status.shards.flatMap(({ master, reason }) => (reason === null ? [] : [[master, reason]])),
  );
  const noteOf = (node: number): string => nameObstacle(reasons.get(node) ?? 'noReplica', t);
  return (
    <Section title={t('large.needsYou')} count={reasons.size} tone="failed">
      {reasons.size === 0 && <p className={styles.none}>{t('large.noneNeedsAttention')}</p>}
      <NodeRows cluster={cluster} nodes={[...reasons.keys()]} noteOf={noteOf} tone="failed" />
    </Section>
  );
}

export function Candidates({ cluster, status }: Now) {
  const t = useT();
  const facts = useNodeFacts();
  const nodes = nodesMarked(status, NodeMark.candidate).toSorted(
    (a, b) => (facts[b]?.votes ?? 0) - (facts[a]?.votes ?? 0),
  );
  if (nodes.length === 0) return null;
  const noteOf = (node: number): string => {
    const { election, votes: have, votesNeeded: need } = facts[node] ?? {};
    return election === ElectionPhase.votes
      ? t('stage.votes', { count: have, need })
      : t('large.candidate');
  };
  return (
    <Section title={t('large.votesNow')} count={nodes.length}>
      <NodeRows cluster={cluster} nodes={nodes} noteOf={noteOf} tone="vote" rowsMax={3} />
    </Section>
  );
}

export function Sites({ cluster, status }: Now) {
  const session = useSession();
  const t = useT();
  const chosen = useSelection(({ group }) => siteOfGroup(cluster, group));
  return (
    <Section title={t(cluster.by === 'site' ? 'large.sites' : 'large.subnets')}>
      <ul>
        {cluster.sites.map((site) => {
          const problem = describeSiteProblem(t, site, status);
          return (
            <li key={site.index}>
              <button
                type="button"
                className={`${list.node} ${styles.row}`}
                title={t('large.selectSite')}
                aria-pressed={chosen === site}
                onClick={() => selectGroup(session, site.nodes)}
              >
                <ShardSwatch {...site.mark} />
                <span className={list.name}>{siteName(t, cluster, site)}</span>{' '}
                <span className={styles.note} data-tone={problem === null ? undefined : 'suspect'}>
                  {problem ?? t('shards.wide', { count: site.nodes.length })}
                </span>
              </button>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}

function promotionIn(event: TraceEvent): TraceEvent | null {
  return event.kind === 'failover.won' || event.kind === 'repl.promoted' ? event : null;
}

/** Lists the promoted replicas, latest first. */
export function LastReplaced({ cluster }: Now) {
  const session = useSession();
  const t = useT();
  const all = usePicked(promotionIn);
  // After a rewind, hide promotions that are still in the future.
  const past = useRun(({ summary }) =>
    all.findLastIndex(({ atUs }) => atUs <= (summary?.nowUs ?? 0)),
  );
  const moments = new Map(all.slice(0, past + 1).map(({ node, atUs }) => [node, atUs]));
  if (moments.size === 0) return null;
  const nodes = [...moments].toSorted(([, a], [, b]) => b - a).map(([node]) => node);
  const ago = (node: number): string => {
    const us = (session.state.summary?.nowUs ?? 0) - (moments.get(node) ?? 0);
    return t('large.ago', { time: `${(us / 1_000_000).toFixed(us < 10_000_000 ? 1 : 0)} s` });
  };
  return (
    <Section title={t('large.lastReplaced')} count={nodes.length}>
      <NodeRows
        cluster={cluster}
        nodes={nodes}
        noteOf={(node) => <LiveText everyMs={250} read={() => ago(node)} />}
      />
    </Section>
  );
}

/**
 * Lists the nodes that are down, excluding sites that failed entirely, which have their own row.
 */
export function Out({ cluster, status }: Now) {
  const t = useT();
  const facts = useNodeFacts();
  const isSiteLost = cluster.sites.map(({ index, nodes }) => {
    const { out, cutOff } = status.sites[index] ?? {};
    return cluster.by !== 'none' && (out === nodes.length || cutOff === nodes.length);
  });
  const nodes = [NodeMark.waits, NodeMark.replaced, NodeMark.out]
    .flatMap((mark) => nodesMarked(status, mark))
    .filter((node) => isSiteLost[cluster.siteOf[node] ?? 0] !== true);
  if (nodes.length === 0) return null;
  const noteOf = (node: number): string => {
    const own = facts[node];
    if (own !== undefined && own.state !== ProcessState.up) return stateText(t, own);
    return t(status.cutOff[node] === 1 ? 'large.cutOff' : 'large.look_replaced');
  };
  return (
    <Section title={t('large.out')} count={nodes.length}>
      <NodeRows cluster={cluster} nodes={nodes} noteOf={noteOf} tone="suspect" />
    </Section>
  );
}

export function SelectedShard({ cluster, status }: Now) {
  const session = useSession();
  const t = useT();
  const facts = useNodeFacts();
  const selected = useSelection(({ node, group }) => (group.length === 1 ? node : null));
  if (selected === null) return null;
  const noteOf = (node: number) => {
    const own = facts[node] ?? null;
    const read = (): string => {
      const role = t(`stage.${roleOf(own)}`);
      if (own === null || own.isSentinel) return role;
      return `${role} · ${own.state === ProcessState.up ? liveFact(session, t, node) : stateText(t, own)}`;
    };
    return <LiveText everyMs={250} read={read} />;
  };
  return (
    <Section title={t('large.selected')}>
      <NodeRows cluster={cluster} nodes={membersOf(cluster, status, selected)} noteOf={noteOf} />
    </Section>
  );
}
