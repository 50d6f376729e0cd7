import { useEffect, useRef } from 'react';
import { isOut } from '../../../../analysis/runs/headline/headlineNodes.ts';
import { formatCount, formatInteger } from '../../../../model/base/formatQuantity.ts';
import { presentNodes, presentShards } from '../../../charts/presentNodes.ts';
import { shardMark } from '../../../charts/shardMark.ts';
import { useT } from '../../shared/language/useT.ts';
import {
  FrameHeader,
  NodeField,
  NodeRole,
  ProcessState,
  ReplLink,
} from '../../../../model/protocol/Frame.ts';
import { UNAVAILABLE_ERRORS } from '../../../../model/protocol/Availability.ts';
import type { RunSummary, ShardSummary } from '../../../../model/protocol/Summary.ts';
import { holdsData, isSentinel } from '../../../../model/protocol/deployment.ts';
import {
  isRunningMaster,
  roleOf,
  shapeOf,
  useFactsOf,
  useNodeFacts,
} from '../../../store/nodeFacts.ts';
import { isClusterRun } from '../../../store/run.ts';
import { sentinelStateOf } from '../../../store/headline/sentinelState.ts';
import {
  hoverNode,
  selectClickedNode,
  selectGroup,
  useSelection,
} from '../../../store/selection.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { LiveText } from '../../shared/live/LiveText.tsx';
import { scrollInto } from '../../../ui/scrollInto.ts';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import styles from './NodeList.module.css';
import { describeBytes } from '../../shared/labels/describeBytes.ts';
import { shownLag } from '../../shared/runData/lagSamples.ts';
import { stateText } from '../../shared/labels/stateText.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * Lists every shard with all its nodes, including replicas and nodes that are down or have no
 * slots.
 */
export function NodeList() {
  const t = useT();
  const shards = useRun((run) => run.summary?.shards) ?? [];
  const nodes = useRun((run) => run.summary?.nodes) ?? [];
  const sentinels = presentNodes(nodes).filter(isSentinel);
  if (shards.length === 0) return <EmptyState>{t('shards.empty')}</EmptyState>;
  return (
    <div className={styles.shards} data-list>
      <ClusterLine />
      <ul>
        {presentShards(shards, nodes).map((shard) => (
          <ShardRow key={shard.index} shard={shard} />
        ))}
        {sentinels.length > 0 && <Sentinels nodes={sentinels.map(({ index }) => index)} />}
      </ul>
    </div>
  );
}

/** Shows the number of servers and their message rate. */
export function ClusterLine() {
  const session = useSession();
  const t = useT();
  const nodes = useRun((run) => run.summary?.nodes) ?? [];
  const servers = presentNodes(nodes).filter(holdsData).length;
  return (
    <p className={styles.cluster}>
      <span>{t('shards.wide', { count: servers })}</span>
      <LiveText
        className={styles.rate}
        everyMs={500}
        read={() =>
          t('shards.messages', {
            count: formatInteger(
              session.frames.latest?.header[FrameHeader.messagesPerSecond] ?? 0,
            ) as never,
          })
        }
      />
    </p>
  );
}

/** A shard that rejects writes is reported even if the workload only reads. */
function problemOf({ availability, deployment }: RunSummary, shard: number) {
  const { startupEndUs, writes, outages } = availability;
  if (startupEndUs[shard] === -1) return deployment.stage === 'inService' ? 'starting' : null;
  const refusal = writes.find((one) => one.shard === shard);
  if (refusal !== undefined && UNAVAILABLE_ERRORS[refusal.reason] !== '') return 'refuses';
  const isFailing = outages.some((one) => one.shard === shard && !one.isOver);
  return isFailing ? 'clientsFail' : refusal === undefined ? null : 'refuses';
}

function ShardRow({ shard }: { readonly shard: ShardSummary }) {
  const session = useSession();
  const t = useT();
  const facts = useNodeFacts();
  const problem = useRun(({ summary }) => summary && problemOf(summary, shard.index));
  const isCluster = useRun(isClusterRun);
  const masters = shard.nodes.filter((node) => isRunningMaster(facts[node]));
  const served = masters.map((node) => facts[node]?.slots ?? 0).filter((slots) => slots > 0);
  const mark = shardMark(shard.index);
  // A server that is added during the run gets its own new shard, so it is normal for that shard to
  // have no slots.
  const isNew = useRun(({ setup }) => setup !== null && shard.index >= setup.shards);
  const isChanging = useRun(({ summary }) =>
    shard.nodes.every((node) => summary?.nodes[node]?.membership),
  );
  const hasNone = isCluster && served.length === 0 && (isChanging || (isNew && masters.length > 0));
  return (
    <li className={styles.shard} style={{ ['--hue' as string]: `var(--shard-${mark.hue})` }}>
      <div className={styles.head}>
        <button
          type="button"
          className={styles.letter}
          aria-label={t('shards.selectShard', { letter: shard.letter })}
          onClick={() => selectGroup(session, shard.nodes)}
        >
          <ShardSwatch hue={mark.hue} pattern={mark.pattern} size={14} />
          {shard.letter}
        </button>
        <div className={styles.facts}>
          {isCluster && !hasNone && <Served counts={served} />}
          {hasNone && <span className={styles.slots}>{t('stage.noSlots')}</span>}
          {!isCluster && <Keys masters={masters} />}
          {problem && (
            <span className={problem === 'starting' ? styles.slots : styles.bad}>
              {t(`shards.${problem}`)}
            </span>
          )}
        </div>
      </div>
      <ul>
        {shard.nodes.map((node) => (
          <NodeRow key={node} node={node} />
        ))}
      </ul>
    </li>
  );
}

/** Sentinels are listed separately because they belong to no shard. */
export function Sentinels({ nodes }: { readonly nodes: readonly number[] }) {
  const t = useT();
  return (
    <li className={styles.shard}>
      <h3 className={styles.head}>{t('shards.sentinels')}</h3>
      <ul>
        {nodes.map((node) => (
          <NodeRow key={node} node={node} />
        ))}
      </ul>
    </li>
  );
}

/**
 * Shows a shard's slot count. If two of the shard's running nodes claim slots, both are acting as
 * its master and their claims conflict.
 */
function Served({ counts }: { readonly counts: readonly number[] }) {
  const t = useT();
  const [count = 0] = counts;
  if (counts.length === 0) return <span className={styles.bad}>{t('shards.noMaster')}</span>;
  if (counts.length > 1)
    return <span className={styles.warn}>{t('shards.owners', { count: counts.length })}</span>;
  return <span className={styles.slots}>{t('shards.slots', { count })}</span>;
}

/**
 * Shows the master's key count. It replaces the slot count outside Cluster, where one server holds
 * all keys.
 */
function Keys({ masters }: { readonly masters: readonly number[] }) {
  const session = useSession();
  const t = useT();
  const [master] = masters;
  if (master === undefined) return <span className={styles.bad}>{t('shards.noMaster')}</span>;
  const read = (): string => {
    const keys = session.frames.latest?.nodes[master * NodeField.size + NodeField.keys] ?? 0;
    return t('shards.keys', { count: keys });
  };
  return <LiveText className={styles.slots} everyMs={250} read={read} />;
}

function NodeRow({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const facts = useFactsOf(node);
  const card = useRun((run) => run.summary?.nodes[node]);
  const isSelected = useSelection((selection) => selection.group.includes(node));
  const row = useRef<HTMLLIElement>(null);
  const isChosen = useSelection((selection) => selection.node === node);
  useEffect(() => {
    const list = row.current?.closest<HTMLElement>('[data-list]');
    if (isChosen && row.current && list) scrollInto(list, row.current);
  }, [isChosen]);
  if (!card) return null;
  const mark = shardMark(card.originalShard);
  return (
    <li ref={row}>
      <button
        type="button"
        className={styles.node}
        aria-pressed={isSelected}
        onClick={() => selectClickedNode(session, node)}
        onPointerEnter={() => hoverNode(session, node)}
        onPointerLeave={() => hoverNode(session, null)}
      >
        <ShardSwatch
          hue={mark.hue}
          pattern={mark.pattern}
          shape={shapeOf(facts)}
          isSquare={isSentinel(card)}
        />
        <span className={styles.name}>{card.name}</span>
        <span className={styles.role}>{t(`stage.${roleOf(facts)}`)}</span>
        {card.membership === 'leaving' ||
        (card.membership && !isOut(facts?.state ?? ProcessState.up)) ? (
          <span className={styles.live}>
            {t(card.membership === 'joining' ? 'shards.joining' : 'shards.leaving')}
          </span>
        ) : facts && facts.state !== ProcessState.up ? (
          <span className={styles.bad}>{stateText(t, facts)}</span>
        ) : isSentinel(card) ? (
          <SentinelVerdict sentinel={node} />
        ) : (
          <LiveText className={styles.live} everyMs={250} read={() => liveFact(session, t, node)} />
        )}
      </button>
    </li>
  );
}

/**
 * Shows a Sentinel's view of its master in Redis's own terms, such as SDOWN, which are short enough
 * for the node list.
 */
function SentinelVerdict({ sentinel }: { readonly sentinel: number }) {
  const t = useT();
  const name = useRun((run) => sentinelStateOf(run, sentinel)?.master) ?? '';
  const verdict = useRun((run) => sentinelStateOf(run, sentinel)?.verdict);
  if (verdict === undefined) return null;
  return (
    <span className={styles.opinion} data-verdict={verdict}>
      {verdict === 'up' ? t('sentinels.up', { name }) : `${name}: ${verdict.toUpperCase()}`}
    </span>
  );
}

/**
 * Returns the most important metric for a node's role: a master's command rate or a replica's lag.
 */
export function liveFact(session: RunSession, t: ReturnType<typeof useT>, node: number): string {
  const nodes = session.frames.latest?.nodes;
  const read = (field: number) => nodes?.[node * NodeField.size + field] ?? 0;
  if (read(NodeField.role) === NodeRole.master)
    return t('shards.ops', {
      count: formatCount(Math.round(read(NodeField.opsPerSecond))) as never,
    });
  const link = read(NodeField.replLink);
  if (link === ReplLink.sync) return t('stage.syncing');
  if (link !== ReplLink.connected) return t('shards.noLink');
  // The link stays connected until it times out, although a stopped master sends nothing.
  const source = nodes?.[read(NodeField.master) * NodeField.size + NodeField.state];
  if (isOut(source ?? ProcessState.up)) return t('stage.waiting');
  return shownLag(session, node) === 0
    ? t('stage.upToDate')
    : t('shards.lag', { bytes: describeBytes(t, shownLag(session, node)) });
}
