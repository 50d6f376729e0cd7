import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { Rows } from '../../../../model/base/csv.ts';
import { ALL_LINKS_MAX } from '../../../charts/mesh/layoutMesh.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { Button } from '../../../ui/Button.tsx';
import { longestOf } from '../../picture/cards/Phrase.ts';
import { NextNews } from '../../picture/mesh/panel/NextNews.tsx';
import { useShownMesh } from '../../picture/mesh/shownMesh.ts';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { useT } from '../../shared/language/useT.ts';
import { RaceChart } from '../../shared/race/RaceChart.tsx';
import { BeliefLegend } from './BeliefLegend.tsx';
import { BeliefMatrix } from './BeliefMatrix.tsx';
import { beliefRows } from './beliefRows.ts';
import { forgetBeliefs, sampleBeliefs } from './beliefTable.ts';
import { Curve, curveRows } from './Curve.tsx';
import { Disputes } from './Disputes.tsx';
import styles from './Gossip.module.css';
import { useContestedFailover } from './useContestedFailover.ts';
import { useSuspicion } from './useSuspicion.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

/** The mesh's panel while nothing is selected: who knows whom while the nodes meet, then who suspects whom, and then the race between replicas. */
export function MeshSummary(): ReactNode {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const [wantsTable, setWantsTable] = useState(false);

  const isMeeting = useShownMesh((model) => Boolean(model?.pairs));
  const isMany = useRun(({ summary }) => (summary?.nodes.length ?? 0) > ALL_LINKS_MAX);
  useEffect(
    () => onFrame(workspace, (frame, timeMs) => sampleBeliefs(session, frame, timeMs)),
    [workspace, session],
  );
  useEffect(() => () => forgetBeliefs(session), [session]);
  const hasCurve = isMany && !isMeeting;
  const contested = useContestedFailover();
  const toggle = (hasCurve || contested) && (
    <Button look="quiet" onClick={() => setWantsTable(!wantsTable)}>
      {t(wantsTable ? (contested ? 'race.show' : 'gossip.showCurve') : 'gossip.showTable')}
    </Button>
  );
  if (contested && !wantsTable)
    return (
      <div className={styles.summary}>
        <header className={styles.head}>
          <h2>{t('race.title')}</h2>
          {toggle}
          <NextNews />
        </header>
        <RaceChart failover={contested} />
      </div>
    );
  if (hasCurve && !wantsTable) return <CurvePanel toggle={toggle} />;
  return <TablePanel {...{ toggle, isMeeting }} />;
}

interface PanelProps {
  readonly toggle: ReactNode;
}

function TablePanel({
  toggle,
  isMeeting,
}: PanelProps & { readonly isMeeting: boolean }): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const title = t(isMeeting ? 'gossip.whoKnows' : 'gossip.whoSuspects');
  return (
    <Frame name="beliefs" rows={() => beliefRows(session, nameOf)} {...{ title, toggle }}>
      {isMeeting ? <Pairs /> : <Disputes />}
      <BeliefMatrix />
      <BeliefLegend />
    </Frame>
  );
}

function CurvePanel({ toggle }: PanelProps): ReactNode {
  const t = useT();
  const suspicion = useSuspicion();
  const name = useNameOf()(suspicion?.node ?? -1);
  const title = suspicion ? t('gossip.whoSuspectsOne', { name }) : t('gossip.whoSuspects');
  const reports = useShownMesh((model) => {
    const meter = model?.meters.find(
      ({ kind, says }) => kind === 'reports' && says.params?.['about'] === name,
    );
    return meter ? longestOf(t, meter.says) : '';
  });
  return (
    <Frame name="suspicions" rows={() => curveRows(suspicion, name)} {...{ title, toggle }}>
      <Curve suspicion={suspicion} />
      <p className={styles.reports}>{reports}</p>
    </Frame>
  );
}

interface FrameProps extends PanelProps {
  /** The chart's part of a saved file's name. */
  readonly name: string;
  readonly title: string;
  readonly rows: () => Rows;
  readonly children: ReactNode;
}

function Frame({ name, title, rows, toggle, children }: FrameProps): ReactNode {
  const chart = useRef<HTMLDivElement>(null);
  return (
    <div className={styles.summary}>
      <header className={styles.head}>
        <h2>{title}</h2>
        {toggle}
        <SaveChart {...{ name, title, chart, rows }} />
        <NextNews />
      </header>
      <div ref={chart} className={styles.chart} data-testid="failure-flags">
        {children}
      </div>
    </div>
  );
}

function Pairs(): ReactNode {
  const t = useT();
  const pairs = useShownMesh((model) => model?.pairs);
  if (!pairs) return null;
  return (
    <p className={styles.pairs}>
      {t('mesh.pairs', pairs)}
      <span aria-hidden>
        <i style={{ width: `${(100 * pairs.known) / pairs.all}%` }} />
      </span>
    </p>
  );
}
