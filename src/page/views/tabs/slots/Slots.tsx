import { useEffect, useRef, useState } from 'react';
import type { Rows } from '../../../../model/base/csv.ts';
import { toBytes } from '../../../../model/base/utf8.ts';
import { keySlot } from '../../../../model/base/keySlot.ts';
import { useT } from '../../shared/language/useT.ts';
import { SLOT_METRICS, type SlotMetric } from '../../../../model/protocol/SlotReport.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { isClusterRun } from '../../../store/run.ts';
import { selectSlot, useSelection } from '../../../store/selection.ts';
import { Board, BoardSection } from '../../../ui/Board.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { Segmented } from '../../../ui/Segmented.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { useRunQuery } from '../../shared/runData/useRunQuery.ts';
import { EXAMPLE_KEY, KeyCalculator } from '../../shared/keyCalculator/KeyCalculator.tsx';
import { Migration } from './Migration.tsx';
import { MovePlan } from './MovePlan.tsx';
import { Owners } from './Owners.tsx';
import { Route } from './Route.tsx';
import { SlotBar } from './SlotBar.tsx';
import { beginSpan, forgetChoice } from './slotChoice.ts';
import { SlotKeys } from './SlotKeys.tsx';
import styles from './Slots.module.css';
import { forgetTables, sampleSlots, slotTableStore, useSlotTables } from './slotTable.ts';
import { useMoves } from './useMoves.ts';
import { useOwnerWords } from './useOwnerWords.ts';
import { usePlan } from './usePlan.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

/** The Slots tab, which shows where a key goes. */
export function Slots() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const visitId = useRun((run) => run.visitId);
  const isCluster = useRun(isClusterRun);
  const hasTable = useSlotTables((tables) => tables.now !== null);
  useEffect(
    () => onFrame(workspace, (frame, timeMs) => sampleSlots(session, frame, timeMs)),
    [workspace, session],
  );
  useEffect(
    () => () => {
      forgetTables(session);
      forgetChoice(session);
    },
    [session],
  );
  if (!isCluster) return <EmptyState>{t('slots.noCluster')}</EmptyState>;
  if (!hasTable) return <EmptyState>{t('slots.waiting')}</EmptyState>;
  return <Sections key={visitId} />;
}

function Sections() {
  const session = useSession();
  const t = useT();
  const plan = usePlan();
  const moves = useMoves();
  const chart = useRef<HTMLDivElement>(null);
  const { nameOf } = useOwnerWords();
  const nodes = useRun(({ summary }) => summary?.nodes);
  const [key, setKey] = useState(EXAMPLE_KEY);
  const [metric, setMetric] = useState(() => initialMetric(session));
  const selected = useSelection((selection) => selection.slot);
  const report = useRunQuery('inspect.slotReport', selected ?? toBytes(key));
  if (report === undefined) return null;
  const changeKey = (text: string): void => {
    setKey(text);
    selectSlot(session, null);
  };
  // Focusing the bar scrolls the plan into view, and lets Enter start the migration.
  const planMove = (): void => {
    beginSpan(session, report.slot);
    chart.current?.querySelector<HTMLElement>('[type="range"]')?.focus();
  };
  const controls = (
    <>
      <Segmented
        label={t('slots.metric')}
        options={SLOT_METRICS}
        value={metric}
        nameOf={(one) => t(`slots.metric_${one}`)}
        onChange={setMetric}
      />
      <SaveChart
        name="slots"
        title={t('slots.title')}
        chart={chart}
        rows={() => ownerRows(session, nameOf)}
      />
    </>
  );
  return (
    <Board label={t('slots.title')}>
      <BoardSection title={t('keyCalculator.question')} controls={controls} isWide>
        <div ref={chart} className={styles.chart} data-testid="slot-chart">
          <div className={styles.answer}>
            <KeyCalculator
              text={selected === null ? key : null}
              slot={report.slot}
              owner={nodes?.[report.owner] ?? null}
              onChange={changeKey}
            />
            <Route report={report} />
          </div>
          <SlotBar
            slot={selected ?? keySlot(key).slot}
            metric={metric}
            masters={report.masters}
            plan={plan}
            moves={moves}
          />
        </div>
      </BoardSection>
      {plan !== null && <MovePlan plan={plan} />}
      <Migration moves={moves} />
      <Owners
        masters={report.masters}
        owner={report.owner}
        plan={plan}
        canRebalance={!moves.isAtWork && moves.open.length === 0}
      />
      <SlotKeys report={report} onMove={planMove} />
    </Board>
  );
}

/** The tab opens with the metric that explains the run's load problem, if it has one. */
function initialMetric(session: RunSession): SlotMetric {
  const kind = session.state.summary?.load.problems[0]?.kind;
  if (kind === 'full' || kind === 'evicting') return 'memory';
  return kind === 'overload' ? 'requests' : 'keys';
}

/** Returns the slot ranges and their owners as rows for CSV export. */
function ownerRows(session: RunSession, nameOf: (node: number) => string): Rows {
  const runs = slotTableStore.get(session).now?.runs ?? [];
  const rows = runs.map(({ from, to, owner }) => [from, to, owner < 0 ? null : nameOf(owner)]);
  return [['first_slot', 'last_slot', 'owner'], ...rows];
}
