import { useRef } from 'react';
import { Shapes } from './Shapes.tsx';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import { formatClock, formatSpan } from '../../../../model/base/formatTime.ts';
import { describeChoices } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { openPair } from '../../../store/compare/compare.ts';
import { openDot, opensAtUs } from '../../../store/manyRuns/manyRuns.ts';
import type { DotAddress } from '../../../store/manyRuns/manyRunsStore.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import { useT } from '../../shared/language/useT.ts';
import styles from './Answer.module.css';
import { describeAddress } from './describeRun.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import {
  timelineOfRun,
  type RunTimeline,
} from '../../../../analysis/runs/experiments/runTimeline.ts';
import { layoutRunTimeline } from '../../../../text/plot/layoutRunTimeline.ts';
import { useSize } from '../../../ui/useSize.ts';

interface PickedRunProps {
  readonly many: ManyRuns;
  readonly address: DotAddress;
}

/** Describes one run, and offers to open it or to compare it with the same seed of another choice. */
export function PickedRun({ many, address }: PickedRunProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { choice, inCase, seed } = address;
  const whole = many.runOf(choice, inCase, seed);
  if (whole === null) return null;
  const [names] = describeChoices(t, many.question.choices);
  const timeline = timelineOfRun(many, address);
  const others = [...names.keys()].filter((other) => other !== choice);
  const compare = (other: number): void => {
    const variant = many.runOf(other, inCase, seed);
    if (variant !== null) openPair([whole, variant]);
  };
  return (
    <div className={styles.picked} data-no-picture data-timeline={timeline ? '' : undefined}>
      <span>{describeAddress(t, many, address)}</span>
      <Button look={timeline ? 'plain' : 'strong'} onClick={() => openDot(workspace, address)}>
        {timeline?.outages.length
          ? t('runs.watchOutage')
          : t('runs.openRun', { at: formatClock(opensAtUs(whole), 100_000) })}
      </Button>
      {others.length > 0 && (
        <DropMenu look="plain" trigger={t('runs.compareRun')} hasChevron>
          {others.map((other) => (
            <DropItem key={other} onSelect={() => compare(other)}>
              {t('compare.withChoice', { choice: names[other] })}
            </DropItem>
          ))}
        </DropMenu>
      )}
      {timeline && <Timeline timeline={timeline} />}
    </div>
  );
}

function Timeline({ timeline }: { readonly timeline: RunTimeline }) {
  const t = useT();
  const frame = useRef<HTMLDivElement>(null);
  const { width } = useSize(frame);
  const { height, shapes } = layoutRunTimeline(t, timeline, width);
  const { faults, outages, durationUs } = timeline;
  const counts = { faults: faults.length, outages: outages.length, time: formatSpan(durationUs) };
  return (
    <div ref={frame} className={styles.timeline}>
      {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- it is a drawing */}
      <svg width={width} height={height} role="img" aria-label={t('runs.stripLabel', counts)}>
        {width > 0 && <Shapes shapes={shapes} />}
      </svg>
    </div>
  );
}
