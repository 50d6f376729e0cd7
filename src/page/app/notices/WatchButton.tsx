import type { ReactNode } from 'react';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { useT } from '../../views/shared/language/useT.ts';
import { requestOrNotify } from '../../store/actions.ts';
import { firstRevealedFaultUs, isAtSharedMoment } from '../../store/headline/sharedOpening.ts';
import { Button } from '../../ui/Button.tsx';
import { useRun, useSession } from '../../store/session/context.ts';

/** Plays a run that was shared after its first fault, from just before that fault. */
export function WatchButton(): ReactNode {
  const session = useSession();
  const t = useT();
  const faultUs = useRun((run) => (isAtSharedMoment(run) ? firstRevealedFaultUs(run) : null));
  if (faultUs === null) return null;
  const watch = async (): Promise<void> => {
    await requestOrNotify(session, 'transport.seek', { atUs: Math.max(0, faultUs - SECOND_US) });
    await requestOrNotify(session, 'transport.play', null);
  };
  return <Button onClick={() => void watch()}>{t('runResult.watch')}</Button>;
}
