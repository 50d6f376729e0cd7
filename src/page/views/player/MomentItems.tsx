import { useEffect, useState } from 'react';
import { formatClock } from '../../../model/base/formatTime.ts';
import type { Moment } from '../../../model/protocol/moments/Moment.ts';
import { momentLabel } from '../../../text/sentences/moments/momentLabel.ts';
import { momentsStore } from '../../store/time/moments.ts';
import {
  beforeLastFaultUs,
  listWithUpcoming,
  pauseAt,
  stepMomentOrNotify,
} from '../../store/time/stepMoments.ts';
import { DropHead, DropItem, DropRule } from '../../ui/DropMenu.tsx';
import { useT } from '../shared/language/useT.ts';
import { useSession } from '../../store/session/context.ts';

/** This covers one failover, and leaves the upcoming moments in view. */
const EARLIER_MAX = 6;
const UPCOMING_MAX = 24;

/** The items of *Run until*. The list is fixed when it opens, so that no item moves under the pointer. */
export function MomentItems() {
  const session = useSession();
  const t = useT();
  const [nowUs] = useState(() => session.state.transport.nowUs);
  const [known] = useState(() => momentsStore.get(session).moments);
  const faultUs = beforeLastFaultUs(known);
  const [all, setAll] = useState<readonly Moment[] | 'loading' | null>('loading');
  useEffect(() => void listWithUpcoming(session).then(setAll), [session]);
  const earlier = known.filter(({ atUs }) => atUs <= nowUs).slice(-EARLIER_MAX);
  const upcoming = (all === 'loading' ? known : (all ?? known)).filter(({ atUs }) => atUs > nowUs);
  const item = (moment: Moment) => (
    <DropItem
      key={`${moment.keyKind ?? moment.kind} ${moment.subject} ${moment.nth}`}
      leadsTo="main"
      note={formatClock(moment.atUs)}
      onSelect={() => void pauseAt(session, moment.atUs)}
    >
      {momentLabel(moment, t)}
    </DropItem>
  );
  return (
    <>
      <DropItem leadsTo="main" onSelect={() => void stepMomentOrNotify(session, false)}>
        {t('topbar.nextMoment')}
      </DropItem>
      <DropItem leadsTo="main" onSelect={() => void stepMomentOrNotify(session, true)}>
        {t('topbar.previousMoment')}
      </DropItem>
      {faultUs !== null && (
        <DropItem leadsTo="main" onSelect={() => void pauseAt(session, faultUs)}>
          {t('topbar.beforeFault')}
        </DropItem>
      )}
      <DropRule />
      {earlier.map(item)}
      {upcoming.length > 0 && <DropHead>{t('topbar.upcoming')}</DropHead>}
      {upcoming.slice(0, UPCOMING_MAX).map(item)}
      {all === 'loading' && <DropHead>{t('topbar.lookingAhead')}</DropHead>}
    </>
  );
}
