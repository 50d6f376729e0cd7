/** The controls above the diagram. */
import { ZoomIn, ZoomOut } from 'lucide-react';
import type { RefObject } from 'react';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { download } from '../../../files/download.ts';
import { useT } from '../../shared/language/useT.ts';
import { MESSAGE_GROUPS, type MessageGroup } from '../../../../model/protocol/Capture.ts';
import type { NodeSummary } from '../../../../model/protocol/Summary.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { DropItem } from '../../../ui/DropMenu.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { mermaidOf } from './mermaid.ts';
import styles from './Messages.module.css';
import { RECENT_US } from './periods.ts';
import type { Sequence } from './Sequence.ts';
import type { PeriodChoice } from './usePeriod.ts';
import { useSession } from '../../../store/session/context.ts';

export function PeriodSelect({
  choice,
  cards,
}: {
  readonly choice: PeriodChoice;
  readonly cards: readonly NodeSummary[];
}) {
  const session = useSession();
  const t = useT();
  const { periods, period, node, choosePeriod, chooseNode } = choice;
  return (
    <>
      <select
        aria-label={t('messages.period')}
        value={period.key}
        onChange={({ target }) => choosePeriod(target.value)}
      >
        {periods.map(({ key, master, fromUs }) => (
          <option key={key} value={key}>
            {master === null
              ? t('messages.recent', { seconds: RECENT_US / 1_000_000 })
              : t('messages.failover', {
                  master: nameOf(session, master),
                  at: formatClock(fromUs, 100_000),
                })}
          </option>
        ))}
      </select>
      {node !== null && (
        <NodeSelect label={t('messages.shard')} cards={cards} node={node} onChoose={chooseNode} />
      )}
    </>
  );
}

interface GroupProps {
  readonly groups: readonly MessageGroup[];
  readonly onChange: (groups: readonly MessageGroup[]) => void;
}

export function GroupFilter({ groups, onChange }: GroupProps) {
  const t = useT();
  return (
    <div className={styles.groups}>
      {MESSAGE_GROUPS.map((group) => (
        <button
          key={group}
          type="button"
          data-kind={group}
          aria-pressed={groups.includes(group)}
          onClick={() =>
            onChange(
              groups.includes(group) ? groups.filter((one) => one !== group) : [...groups, group],
            )
          }
        >
          {t(`messages.kind_${group}`)}
        </button>
      ))}
    </div>
  );
}

interface ToolProps {
  readonly sequence: Sequence;
  readonly picture: RefObject<HTMLElement | null>;
  readonly zoom: number;
  readonly onZoom: (zoom: number) => void;
}

const ZOOM_MAX = 8;

export function DiagramTools({ sequence, picture, zoom, onZoom }: ToolProps) {
  const t = useT();
  const saveMermaid = (): void =>
    download(new Blob([mermaidOf(sequence, t)]), 'slotscope-messages.mmd');
  return (
    <div className={styles.tools}>
      <IconButton
        label={t('messages.zoomOut')}
        icon={<ZoomOut size={16} />}
        onClick={() => onZoom(Math.max(1 / ZOOM_MAX, zoom / 2))}
      />
      <IconButton
        label={t('messages.zoomIn')}
        icon={<ZoomIn size={16} />}
        onClick={() => onZoom(Math.min(ZOOM_MAX, zoom * 2))}
      />
      <SaveChart name="messages" title={t('messages.diagram')} chart={picture}>
        <DropItem note={t('messages.mermaid')} onSelect={saveMermaid}>
          Mermaid
        </DropItem>
      </SaveChart>
    </div>
  );
}
