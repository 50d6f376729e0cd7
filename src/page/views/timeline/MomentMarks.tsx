/** The moments on the timeline: their dots and their names. */
import { useSyncExternalStore } from 'react';
import type { Moment } from '../../../model/protocol/moments/Moment.ts';
import { momentLabel } from '../../../text/sentences/moments/momentLabel.ts';
import { groupByPlace } from '../../charts/time/groupByPlace.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { momentsStore } from '../../store/time/moments.ts';
import { offersMoments } from '../../store/time/offersMoments.ts';
import { useT, type T } from '../shared/language/useT.ts';
import { currentView } from './camera.ts';
import { period } from './failover/Rows.tsx';
import {
  useBound,
  useRun,
  useScopedStore,
  useSession,
  useWorkspace,
} from '../../store/session/context.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import styles from './Timeline.module.css';

/** Moments that are closer than this share a dot. */
const DOT_EM = 0.9;
const LABELS_MAX = 5;
const NONE: readonly Moment[] = [];

function useMoments(): readonly Moment[] {
  const session = useSession();
  const isOffered = useLesson((open) => offersMoments(session, open));
  return useScopedStore(momentsStore, ({ moments }) => (isOffered ? moments : NONE));
}

/** Returns the time at which the run is paused, or -1 while it plays. */
function usePausedUs(): number {
  return useRun(({ transport }) => (transport.playing ? -1 : transport.nowUs));
}

/** Names the moment at which the run is paused. It is empty between two moments. */
export function useMomentName(): string {
  const t = useT();
  const pausedUs = usePausedUs();
  const here = useMoments().filter(({ atUs }) => atUs === pausedUs);
  const last = here.at(-1);
  return last === undefined || last.kind === 'start' ? '' : momentLabel(last, t);
}

/** @param widthEm the width of the visible time range */
export function MomentDots({ widthEm }: { readonly widthEm: number }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const moments = useMoments().slice(1);
  const pausedUs = usePausedUs();
  const readGroups = (): string =>
    groupByPlace(moments, currentView(session), widthEm / DOT_EM).join(' ');
  const groups = useSyncExternalStore(useBound(onTick, workspace), readGroups)
    .split(' ')
    .filter(Boolean);
  return groups.map((range) => {
    const group = moments.slice(...range.split(',').map(Number));
    const { atUs } = group[0] as Moment;
    return (
      <i
        key={range}
        className={styles.moment}
        style={period(atUs, atUs)}
        data-moments={group.map((one) => one.atUs).join(' ')}
        data-tip={describeGroup(group, t)}
        data-current={group.some((one) => one.atUs === pausedUs) || undefined}
      />
    );
  });
}

function describeGroup(group: readonly Moment[], t: T): string {
  const labels = group.slice(0, LABELS_MAX).map((moment) => momentLabel(moment, t));
  const count = group.length - labels.length;
  return [...labels, ...(count > 0 ? [t('timeline.moreMoments', { count })] : [])].join('\n');
}
