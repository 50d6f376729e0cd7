import { useState, type ReactNode } from 'react';
import { formatClock } from '../../../../../model/base/formatTime.ts';
import { SECOND_US } from '../../../../../model/base/timeUnits.ts';
import {
  CAPTURE_US_MAX,
  type Capture,
  type CapturedMessage,
} from '../../../../../model/protocol/Capture.ts';
import { isSentinel } from '../../../../../model/protocol/deployment.ts';
import type { NodeFact } from '../../../../../model/protocol/Gossip.ts';
import { useNameOf } from '../../../../store/nodeNames.ts';
import { selectLink } from '../../../../store/selection.ts';
import { useT, type T } from '../../../shared/language/useT.ts';
import { selectMessage } from '../meshSelection.ts';
import { showOnItsWay } from './followMessage.ts';
import { knownRows, type KnownRow, type SourcedFact } from './knownRows.ts';
import { useCanStep } from './NextNews.tsx';
import styles from './Panel.module.css';
import { PanelHead } from './PanelHead.tsx';
import { useDetails } from './useDetails.ts';
import type { RunSession } from '../../../../store/session/session.ts';
import { useRun, useSession } from '../../../../store/session/context.ts';

/** The capture of the node's messages is renewed at each multiple of this time. */
const PERIOD_US = 15 * SECOND_US;
/** A row names this many reports, and counts the others. */
const REPORTS_MAX = 3;

/** What the selected node knows, and from whom it learned that. Each row leads to its link. */
export function NodePanel({ node }: { readonly node: number }): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const view = useRun(({ summary }) => summary?.gossip);
  const nowUs = useRun(({ summary }) => summary?.nowUs ?? 0);
  const capture = useHistory(node, nowUs);
  const read =
    capture?.messages.filter(({ to, readUs }) => to === node && readUs >= 0 && readUs <= nowUs) ??
    [];
  const facts = view?.node === node ? view.facts : null;
  const rows = knownRows(facts ?? [], read);
  return (
    <>
      <PanelHead
        title={t('mesh.nodeTitle', { name: nameOf(node) })}
        revealsPanel={rows.length > 0}
      />
      {facts !== null && rows.length === 0 && (
        <p className={styles.note}>{whyEmpty(session, facts, t)}</p>
      )}
      {rows.length > 0 && (
        <table className={styles.table} aria-busy={capture === null}>
          <thead>
            <tr>
              <th>{t('mesh.node')}</th>
              <th>{t('mesh.knowledge')}</th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Row key={row.peer} {...{ node, row, capture }} />
            ))}
          </tbody>
        </table>
      )}
      {rows.length > 0 && <p className={styles.note}>{t('mesh.nodeHint')}</p>}
    </>
  );
}

function whyEmpty(session: RunSession, facts: readonly NodeFact[], t: T): string {
  if (facts.length === 0) return t('mesh.knowsNothing');
  return t(session.state.summary?.slots ? 'mesh.knowsNoNode' : 'mesh.isMonitored');
}

/** The previous capture stays while the next one is being recorded. */
function useHistory(node: number, nowUs: number): Capture | null {
  const isLive = useRun((run) => run.isLive);
  // A bridge has no future, so its capture must be renewed more often.
  const periodUs = isLive ? SECOND_US : PERIOD_US;
  const toUs = (Math.floor(nowUs / periodUs) + 2) * periodUs;
  const fromUs = Math.max(0, toUs - CAPTURE_US_MAX);
  const capture = useDetails({
    fromUs,
    toUs,
    nodes: [node],
    gossip: { use: 'details', routineOf: [] },
  });
  const [previous, setPrevious] = useState(capture);
  if (capture !== null && capture !== previous) setPrevious(capture);
  return capture ?? previous;
}

interface RowProps {
  readonly node: number;
  readonly row: KnownRow;
  readonly capture: Capture | null;
}

function Row({ node, row: { peer, facts }, capture }: RowProps): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const [known] = facts;
  const reports = facts.filter(({ fact }) => fact.kind === 'reported');
  const shown = facts.filter((one) => !reports.slice(REPORTS_MAX).includes(one));
  return (
    <tr>
      <th>
        <button
          type="button"
          className={styles.link}
          aria-label={t('stage.link', { from: nameOf(node), to: nameOf(peer) })}
          onClick={() => selectLink(session, [node, peer])}
        >
          {nameOf(peer)}
        </button>
      </th>
      <td>
        {shown.map((one, at) => (
          <Fact
            key={at}
            {...one}
            node={node}
            capture={capture}
            isNamed={one === known || one.source !== known?.source}
          />
        ))}
        {reports.length > REPORTS_MAX &&
          t('mesh.moreReports', { count: reports.length - REPORTS_MAX })}
      </td>
    </tr>
  );
}

interface FactProps extends SourcedFact, Omit<RowProps, 'row'> {
  /** Whether to name the source, which is otherwise that of the row's first fact. */
  readonly isNamed: boolean;
}

function Fact({ fact, source, node, capture, isNamed }: FactProps): ReactNode {
  const t = useT();
  const nameOf = useNameOf();
  const inSentinel = useRun(({ summary }) => isSentinel(summary?.nodes[node]));
  const { kind, other } = fact;
  const isFlag = kind === 'suspected' || kind === 'failed';
  const isFailure = isFlag || kind === 'reported';
  const text = t(keyOf(fact, inSentinel), { name: nameOf(other) });
  // A node sets a flag by itself, or from a message that the capture has.
  const unsourced =
    isFlag && (kind === 'suspected' || inSentinel)
      ? t(`mesh.own_${kind}`)
      : kind === 'known' && capture && describeStart(capture, t);
  return (
    <span style={isFailure ? { display: 'block' } : undefined}>
      <span data-failing={isFailure || undefined}>{text}</span>{' '}
      {source && (isNamed || isFailure) && <Source message={source} />}
      {!source && <span className={styles.note}>{unsourced}</span>}{' '}
    </span>
  );
}

function keyOf({ kind, other }: NodeFact, inSentinel: boolean): Parameters<T>[0] {
  if (kind === 'suspected' || kind === 'failed')
    return `mesh.fact_${kind}${inSentinel ? 'BySentinel' : ''}`;
  if (kind === 'replica') return other < 0 ? 'mesh.fact_anyReplica' : 'mesh.fact_replica';
  return kind === 'monitored' || kind === 'master' || kind === 'reported'
    ? `mesh.fact_${kind}`
    : 'mesh.fact_known';
}

function describeStart({ fromUs }: Capture, t: T): string {
  return fromUs === 0
    ? t('mesh.fromConfiguration')
    : t('mesh.fromEarlier', { at: formatClock(fromUs, SECOND_US) });
}

function Source({ message }: { readonly message: CapturedMessage }): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const canStep = useCanStep();
  return (
    <button
      type="button"
      className={styles.link}
      onClick={() => void (canStep ? showOnItsWay : selectMessage)(session, message)}
    >
      {t('mesh.source', { name: nameOf(message.from), at: formatClock(message.readUs, 100_000) })}
    </button>
  );
}
