import { useEffect, useState } from 'react';
import type { RequestError } from '../../../../model/protocol/messages.ts';
import type { PairedRun } from '../../../../model/protocol/RunPair.ts';
import { titleOfResult } from '../../../../text/sentences/runResult/titleOfResult.ts';
import { RUN_RULE } from '../../../store/maskingRules.ts';
import { readOpenRun } from '../../../store/readOpenRun.ts';
import { usePasswords, type Passwords } from '../../shared/passwords/usePasswords.ts';
import { useT } from '../../shared/language/useT.ts';
import { useRunResult } from '../../shared/runData/useRunResult.ts';
import {
  pauseForSharing,
  resumeAfterSharing,
  shareFrom,
  startTimeOf,
  type Shared,
  type ShareStart,
} from './shareFrom.ts';
import { useSession } from '../../../store/session/context.ts';

/** What every form of sharing a run receives. */
export interface RunToShare {
  readonly title: string;
  readonly setTitle: (title: string) => void;
  /** Whether the run's result, which is the default title, is still being simulated. */
  readonly isTitlePending: boolean;
  readonly start: ShareStart;
  readonly setStart: (start: ShareStart) => void;
  /** The time at which the run was paused. */
  readonly nowUs: number;
  /** It is false while the run is at another time, for which a link is being made. */
  readonly isReady: boolean;
  /** It is empty until the link for `start` has been made, and after an error. */
  readonly link: string;
  readonly error: RequestError | null;
  readonly masked: Shared['masked'];
}

interface RunSharing {
  /** It is null until the first link with the chosen kind of passwords has been made. */
  readonly run: RunToShare | null;
  readonly passwords: Passwords<PairedRun>;
}

/** Keeps the run paused, so that the link and the screen refer to the same moment. */
export function useSharedRun(): RunSharing {
  const session = useSession();
  const t = useT();
  const [shared, setShared] = useState<Shared | null>(null);
  const [start, setStart] = useState<ShareStart | null>(null);
  const [typedTitle, setTitle] = useState<string | null>(null);
  const [nowUs, setNowUs] = useState(0);
  const result = useRunResult();
  const [open, setOpen] = useState<PairedRun | null>(null);
  const passwords = usePasswords(open, RUN_RULE);
  const masked = passwords.state === 'placeholders' ? passwords.shared : null;
  const isDecided = masked !== null || passwords.state === 'none' || passwords.state === 'real';
  useEffect(() => {
    void pauseForSharing(session).then(async (pausedAtUs) => {
      setOpen((await readOpenRun(session))?.run ?? null);
      setNowUs(pausedAtUs);
      setStart(startTimeOf(session, 'fault', pausedAtUs) === null ? 'now' : 'fault');
    });
    return () => resumeAfterSharing(session);
  }, [session]);
  useEffect(() => {
    if (start === null || !isDecided) return;
    let isStale = false;
    const isWanted = (): boolean => !isStale;
    void shareFrom(session, start, nowUs, masked, isWanted).then(
      (made) => made && isWanted() && setShared(made),
    );
    return () => {
      isStale = true;
    };
  }, [session, start, nowUs, masked, isDecided]);
  if (shared?.masked !== masked || start === null || !isDecided) return { run: null, passwords };
  const title = typedTitle ?? (result ? titleOfResult(t, result) : '');
  const query = title.trim() === '' ? '' : `?title=${encodeURIComponent(title.trim())}`;
  const isReady = shared.start === start;
  const run = {
    title,
    setTitle,
    isTitlePending: result === undefined,
    start,
    setStart,
    nowUs,
    isReady,
    link: isReady && shared.error === null ? shared.link + query : '',
    error: shared.error,
    masked,
  };
  return { run, passwords };
}
