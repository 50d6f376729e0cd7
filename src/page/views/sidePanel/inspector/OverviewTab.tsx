import { Copy } from 'lucide-react';
import type { MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { formatBytes, formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatDelta, formatDuration } from '../../../../model/base/formatTime.ts';
import { translateCode, useT } from '../../shared/language/useT.ts';
import { FAULT_ROWS } from '../../../../model/protocol/faults/faults.table.ts';
import { ElectionPhase, NodeField, ProcessState } from '../../../../model/protocol/Frame.ts';
import { copyText } from '../../../store/clipboard.ts';
import { showInspectorTab, type InspectorTab } from '../../../store/layout.ts';
import { useFactsOf } from '../../../store/nodeFacts.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { isClusterRun } from '../../../store/run.ts';
import { crashOf } from '../../../store/crashes.ts';
import { selectNode } from '../../../store/selection.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { LiveText } from '../../shared/live/LiveText.tsx';
import { crashWords } from '../../shared/labels/crashWords.ts';
import { FactRow } from './FactRow.tsx';
import styles from './OverviewTab.module.css';
import { SentinelOverview } from './SentinelOverview.tsx';
import { useIsGone } from './useIsGone.ts';
import { stateText } from '../../shared/labels/stateText.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** Shows the node's own state: its role, its slots, its lag and the nodes that it suspects. */
export function OverviewTab({ node }: { readonly node: number }) {
  const t = useT();
  const facts = useFactsOf(node);
  const isGone = useIsGone(node);
  return (
    <div className={styles.facts}>
      {isGone && <p className={styles.note}>{t('inspector.downNote')}</p>}
      {isGone && <Crashed node={node} />}
      <ActiveFaults node={node} />
      {facts?.isSentinel && !isGone && <SentinelOverview node={node} />}
      <dl>
        <Identity node={node} />
        <FactRow name={t('inspector.state')}>
          <State node={node} />
        </FactRow>
        {!isGone && <Running node={node} />}
      </dl>
    </div>
  );
}

/** Reports that a simulator bug crashed the process, and the error. */
function Crashed({ node }: { readonly node: number }) {
  const t = useT();
  const name = useNameOf()(node);
  const crash = useRun((run) => crashOf(run, node));
  if (crash === null) return null;
  return (
    <p className={styles.note}>
      {crashWords(crash, name, t)}. {t('inspector.crashLog')}
    </p>
  );
}

/**
 * Lists the active faults on the node's machine, using the text of the events that started them.
 */
function ActiveFaults({ node }: { readonly node: number }) {
  const name = useNameOf()(node);
  const all = useRun((run) => run.summary?.nodeFaults) ?? [];
  return all
    .filter((fault) => fault.node === node)
    .map(({ type, amount }) => {
      const key = `fault.event_${FAULT_ROWS[type].trace.slice('fault.'.length)}`;
      return (
        <p key={type} className={styles.note}>
          {translateCode(key, { node: name, amount: formatDelta(amount) }, '')}
        </p>
      );
    });
}

/** Rows that apply only to a running process. */
function Running({ node }: { readonly node: number }) {
  const t = useT();
  const facts = useFactsOf(node);
  const isCluster = useRun(isClusterRun);
  return (
    <>
      <FactRow name={t('inspector.role')}>
        <Role node={node} />
      </FactRow>
      {facts?.isSentinel === false && (
        <>
          {isCluster && <InCluster node={node} />}
          <Data node={node} />
        </>
      )}
      <Live
        node={node}
        name={t('inspector.ops')}
        field={NodeField.opsPerSecond}
        format={(ops) => t('inspector.perSecond', { count: Math.round(ops) })}
      />
      <Live
        node={node}
        name={t('inspector.cpu')}
        hint={t('inspector.hintCpu')}
        field={NodeField.cpu}
        format={(share) => `${(share * 100).toFixed(1)} %`}
      />
    </>
  );
}

/** Rows about the dataset, which a Sentinel does not have. */
function Data({ node }: { readonly node: number }) {
  const t = useT();
  const isMaster = useFactsOf(node)?.isMaster ?? false;
  return (
    <>
      <Live
        node={node}
        name={t('inspector.offset')}
        hint={t('inspector.hintOffset')}
        field={NodeField.replOffset}
        format={formatInteger}
      />
      {!isMaster && <Lag node={node} />}
      <Keys node={node} />
      <Live
        node={node}
        name={t('inspector.memory')}
        field={NodeField.usedMemory}
        format={formatBytes}
      />
    </>
  );
}

/** Rows about the node's slots and its view of the cluster. */
function InCluster({ node }: { readonly node: number }) {
  const t = useT();
  const facts = useFactsOf(node);
  if (!facts) return null;
  const { pfailSeen, failSeen } = facts;
  // A paused master still claims all its slots, but the count shown includes only the slots that
  // other masters have not taken over.
  const isTakenOver = facts.state === ProcessState.paused && facts.slots === 0;
  return (
    <>
      {facts.isMaster && (
        <FactRow name={t('inspector.slots')} hint={t('inspector.hintSlots')}>
          {isTakenOver ? t('inspector.takenOver') : formatInteger(facts.slots)}
        </FactRow>
      )}
      <FactRow name={t('inspector.cluster')} hint={t('inspector.hintCluster')}>
        <span className={facts.isClusterOk ? '' : styles.bad}>
          {facts.isClusterOk ? 'ok' : 'fail'}
        </span>
      </FactRow>
      <FactRow name={t('inspector.believes')} hint={t('inspector.hintBelieves')}>
        <span className={pfailSeen + failSeen > 0 ? styles.warn : ''}>
          {t('inspector.believesValue', { pfail: pfailSeen, fail: failSeen })}
        </span>
      </FactRow>
      <FactRow name={t('inspector.epochs')} hint={t('inspector.hintEpochs')}>
        {facts.configEpoch} / {facts.currentEpoch}
      </FactRow>
      {facts.election !== ElectionPhase.none && (
        <FactRow name={t('inspector.election')}>
          {t('stage.votes', { count: facts.votes, need: facts.votesNeeded })}
        </FactRow>
      )}
    </>
  );
}

function Identity({ node }: { readonly node: number }) {
  const t = useT();
  const card = useRun((run) => run.summary?.nodes[node]);
  if (!card) return null;
  const onCopy = () => void copyText(card.id);
  return (
    <>
      {card.id !== '' && (
        <FactRow name={t('inspector.id')}>
          <code title={card.id}>{card.id.slice(0, 12)}…</code>
          <IconButton label={t('inspector.copyId')} icon={<Copy size={14} />} onClick={onCopy} />
        </FactRow>
      )}
      <FactRow name={t('inspector.address')}>
        <code>
          {card.ip}:{card.port}
        </code>
      </FactRow>
    </>
  );
}

function State({ node }: { readonly node: number }) {
  const t = useT();
  const facts = useFactsOf(node);
  const hasCrashed = useRun((run) => crashOf(run, node) !== null);
  if (facts === null || facts.state === ProcessState.up) return t('stage.state_up');
  const isCrash = hasCrashed && facts.state === ProcessState.killed;
  return (
    <span className={styles.bad}>{isCrash ? t('timeline.laneCrashed') : stateText(t, facts)}</span>
  );
}

function Role({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const facts = useFactsOf(node);
  const master = useRun((run) => run.summary?.nodes[facts?.master ?? -1]);
  if (facts?.isSentinel) return t('stage.sentinel');
  if (facts?.isMaster) return t('stage.master');
  if (!master) return t('stage.replica');
  return (
    <button type="button" className={styles.link} onClick={() => selectNode(session, master.index)}>
      {t('stage.replicaOf', { name: master.name })}
    </button>
  );
}

interface LiveProps {
  readonly node: number;
  readonly name: string;
  readonly hint?: string;
  readonly field: number;
  readonly format: (value: number) => string;
}

function Live({ node, name, hint, field, format }: LiveProps) {
  const session = useSession();
  return (
    <FactRow name={name} hint={hint}>
      <LiveText everyMs={200} read={() => format(read(session, node, field))} />
    </FactRow>
  );
}

function Keys({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const count = (): string => formatInteger(read(session, node, NodeField.keys));
  return (
    <FactRow name={t('inspector.keys')}>
      {(['streams', 'keys'] as const).map((tab) => (
        <button
          key={tab}
          type="button"
          className={`${styles.link} ${styles.beside}`}
          onClick={(event) => leadTo(tab, event)}
        >
          {t(tab === 'keys' ? 'inspector.browseKeys' : 'inspector.toStreams')}
        </button>
      ))}
      <LiveText everyMs={200} read={count} />
    </FactRow>
  );
}

/**
 * Opens another inspector tab from a button inside the current tab. That button disappears when the
 * tab changes, so the focus is moved to the new tab.
 */
function leadTo(tab: InspectorTab, { currentTarget }: MouseEvent): void {
  const inspector = currentTarget.closest('section');
  flushSync(() => showInspectorTab(tab));
  inspector?.querySelector<HTMLElement>('[role="tab"][aria-selected="true"]')?.focus();
}

function Lag({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const text = () =>
    `${formatBytes(read(session, node, NodeField.lagBytes))}, ${formatDuration(read(session, node, NodeField.lagUs))}`;
  return (
    <FactRow name={t('inspector.lagBytes')} hint={t('replication.hintBytes')}>
      <LiveText everyMs={200} read={text} />
    </FactRow>
  );
}

function read(session: RunSession, node: number, field: number): number {
  return session.frames.latest?.nodes[node * NodeField.size + field] ?? 0;
}
