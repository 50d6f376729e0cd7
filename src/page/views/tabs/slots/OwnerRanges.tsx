import type { SlotRun } from '../../../charts/slots/slotRanges.ts';
import type { SlotSpan } from '../../../charts/slots/slotSpans.ts';
import { clipSpans, sizeOf, thinOut } from '../../../charts/slots/slotWindow.ts';
import { useT } from '../../shared/language/useT.ts';
import type { MasterUsage } from '../../../../model/protocol/SlotReport.ts';
import { hueOfNode } from '../../shared/chart/hueOf.ts';
import { placeSpan } from './placeSpan.ts';
import styles from './SlotBar.module.css';
import { useSlotTables } from './slotTable.ts';
import { useOwnerWords } from './useOwnerWords.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** A narrower range has no border or rounded corners. */
const THIN_EM = 0.6;

interface Range extends SlotRun {
  readonly rival?: number;
}

interface OwnerRangesProps {
  readonly shown: SlotSpan;
  readonly masters: readonly MasterUsage[];
  readonly widthEm: number;
}

/** The visible ranges of slots, each with the longest label that fits it. */
export function OwnerRanges({ shown, masters, widthEm }: OwnerRangesProps) {
  const session = useSession();
  const t = useT();
  const { nameOf } = useOwnerWords();
  const refusals = new Map(masters.map(({ node, refusal }) => [node, refusal]));
  const stateOf = ({ owner, rival = -1 }: Range) => {
    if (owner < 0) return 'unassigned';
    if (rival >= 0) return 'contested';
    const refusal = refusals.get(owner) ?? null;
    if (refusal === null || refusal === 'partlyUnreachable') return 'served';
    return refusal === 'down' ? 'down' : 'unavailable';
  };
  const ranges = thinOut(
    clipSpans(useRanges(), shown),
    shown,
    (range) => stateOf(range) !== 'served',
  );
  return (
    <div className={styles.ranges}>
      {ranges.map((range) => {
        const { from, to, owner, rival = -1 } = range;
        const state = stateOf(range);
        const roomEm = (widthEm * sizeOf(range)) / sizeOf(shown);
        const name = nameOf(owner);
        const label =
          state === 'served' || state === 'unassigned'
            ? name
            : t(`slots.range_${state}`, { name, other: nameOf(rival) });
        const slots = from === to ? `${from}` : `${from}–${to}`;
        const text = [label, name].find((one) => estimateEm(one) <= roomEm);
        return (
          <span
            key={from}
            data-state={state}
            data-thin={roomEm < THIN_EM || undefined}
            style={{ ...placeSpan(range, shown), ...hueOfNode(session, owner) }}
          >
            {estimateEm(`${slots} ${label}`) <= roomEm && <span>{slots}</span>}
            {text !== undefined && <b>{text}</b>}
          </span>
        );
      })}
    </div>
  );
}

/** The actual ranges with their rival claims, or else the ranges in the chosen node's view. */
function useRanges(): readonly Range[] {
  const table = useSlotTables((tables) => tables.now);
  const claimed = useRun((run) => run.summary?.slots?.ranges) ?? [];
  if (table !== null && table.seenBy >= 0) return table.runs;
  return claimed.map(({ first, last, owner, rival }) => ({ from: first, to: last, owner, rival }));
}

/** An upper estimate of a label's width with its margins. */
function estimateEm(text: string): number {
  return 1.2 + 0.62 * text.length + 0.4 * text.replaceAll(/[ -@a-z]/g, '').length;
}
