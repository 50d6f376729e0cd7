import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { formatClock, formatDuration } from '../../../../model/base/formatTime.ts';
import { useT, type T } from '../language/useT.ts';
import type {
  CapturedMessage,
  PreviewOutcome,
  PreviewQuery,
} from '../../../../model/protocol/Capture.ts';
import type { Answer } from '../../../../model/protocol/messages.ts';
import type { TimedInput } from '../../../../model/protocol/WorldInput.ts';
import { requestOrNotify } from '../../../store/actions.ts';
import { notify } from '../../../store/notices.ts';
import { seek } from '../../../store/time/seek.ts';
import { Button } from '../../../ui/Button.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';
import styles from './MessageFaults.module.css';

const DELAYS_US = [10_000, 100_000, 1_000_000, 2_000_000, 5_000_000, 20_000_000];
/** How far a preview runs past the message's arrival. */
const PREVIEW_US = 30_000_000;
/** A preview waits this long, so that stepping through the messages starts no simulations. */
const DEBOUNCE_MS = 150;

type Preview = Answer<readonly PreviewOutcome[] | null> | null;

interface FaultChoices {
  /** The delay and the loss of the message, or null if no fault can select it. */
  readonly query: PreviewQuery | null;
  readonly isLost: boolean;
  readonly delayUs: number;
  readonly setDelayUs: (delayUs: number) => void;
}

export function useFaultChoices(message: CapturedMessage): FaultChoices {
  const isLive = useRun((run) => run.isLive);
  const [delayUs, setDelayUs] = useState(1_000_000);
  const { from, to, type, faultAtUs, endUs } = message;
  const query = useMemo((): PreviewQuery | null => {
    if (isLive || faultAtUs < 0 || type === 'redirect') return null;
    const target = { from: [from], to: [to], message: type };
    return {
      atUs: faultAtUs,
      untilUs: endUs + PREVIEW_US,
      inputs: [
        { type: 'message.delay', ...target, delayUs },
        { type: 'message.lose', ...target },
      ],
    };
  }, [isLive, from, to, type, faultAtUs, endUs, delayUs]);
  return { query, isLost: message.delivery === 'lost', delayUs, setDelayUs };
}

/** The buttons that delay or lose a message. */
export function FaultButtons({ query }: Pick<FaultChoices, 'query'>): ReactNode {
  const session = useSession();
  const t = useT();
  return query?.inputs.map((input) => (
    <Button
      key={input.type}
      onClick={() => void addToHistory(session, { atUs: query.atUs, input })}
    >
      {t(input.type === 'message.delay' ? 'messages.delay' : 'messages.lose')}
    </Button>
  ));
}

/** The outcomes of a delay and of a loss, from what-if simulations. */
export function FaultOutcomes({ query, isLost, delayUs, setDelayUs }: FaultChoices): ReactNode {
  const session = useSession();
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const preview = usePreview(query);
  if (isLost) return null;
  if (query === null) return <p>{t(isLive ? 'messages.noFaultsLive' : 'messages.noFaults')}</p>;
  return (
    <>
      <h3>{t('messages.preview', { at: formatClock(query.untilUs, 1_000_000) })}</h3>
      <dl className={styles.outcomes} aria-live="polite">
        <div>
          <dt>{t('messages.unchanged')}</dt>
          <dd>{outcomeText(session, preview, 0, t)}</dd>
        </div>
        {query.inputs.map((input, at) => (
          <div key={input.type}>
            <dt>
              {t(input.type === 'message.delay' ? 'messages.ifDelayed' : 'messages.ifLost')}
              {input.type === 'message.delay' && (
                <select
                  aria-label={t('messages.delayBy')}
                  value={delayUs}
                  onChange={({ target }) => setDelayUs(Number(target.value))}
                >
                  {DELAYS_US.map((us) => (
                    <option key={us} value={us}>
                      {formatDuration(us)}
                    </option>
                  ))}
                </select>
              )}
            </dt>
            <dd>{outcomeText(session, preview, at + 1, t)}</dd>
          </div>
        ))}
      </dl>
      <p>{t('messages.tcp')}</p>
    </>
  );
}

function usePreview(query: PreviewQuery | null): Preview {
  const session = useSession();
  const [result, setResult] = useState<{ query: PreviewQuery; answer: Preview } | null>(null);
  useEffect(() => {
    if (query === null) return undefined;
    let isWanted = true;
    const load = async (): Promise<void> => {
      const answer = await session.ask('messages.preview', query);
      if (isWanted) setResult({ query, answer });
    };
    const timer = setTimeout(() => void load(), DEBOUNCE_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
      void session.ask('messages.preview', null);
    };
  }, [session, query]);
  return result?.query === query ? result.answer : null;
}

function outcomeText(session: RunSession, preview: Preview, at: number, t: T): string {
  if (preview === null) return t('messages.simulating');
  const outcome = preview.ok ? preview.value?.[at] : undefined;
  if (outcome === undefined)
    return t(
      !preview.ok && preview.error.code === 'tooLargeToTry'
        ? 'messages.tooLarge'
        : 'messages.noPreview',
    );
  const { outageUs, isOutageOver, lost, atRisk, promoted } = outcome;
  const time = formatDuration(outageUs);
  const { summary } = session.state;
  const hasClients = summary?.clients.clients !== 0 || summary.application !== undefined;
  const service = [
    outageUs === 0 && isOutageOver
      ? t(hasClients ? 'messages.noOutage' : 'messages.noClients')
      : t(isOutageOver ? 'messages.outage' : 'messages.outageOngoing', { time }),
    ...(promoted.length > 0
      ? [t('messages.promoted', { nodes: promoted.map(namesOf(session)) })]
      : []),
  ];
  const writes = [
    t('messages.lost', { count: lost }),
    ...(atRisk > 0 ? [t('messages.atRisk', { count: atRisk })] : []),
  ];
  return `${service.join(' · ')}\n${writes.join(' · ')}`;
}

/** Adds an input to the past on a new branch, and returns to the time on screen, paused. */
async function addToHistory(session: RunSession, added: TimedInput): Promise<void> {
  const { atUs } = added;
  const { nowUs } = session.state.transport;
  const inputs = [...session.inputs.filter((one) => one.atUs >= atUs), added].toSorted(
    (a, b) => a.atUs - b.atUs,
  );
  const answer = await requestOrNotify(session, 'run.again', { atUs, inputs });
  if (!answer.ok) return;
  notify('branched', 'info');
  seek(session, nowUs);
}
