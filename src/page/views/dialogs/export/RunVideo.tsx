import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { valueOf } from '../../../../content/lessons/proposal/locateSteps.ts';
import {
  lessonOfRange,
  type RunRange,
} from '../../../../content/lessons/rendering/lessonOfRange.ts';
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { Moment } from '../../../../model/protocol/moments/Moment.ts';
import type { PairedRun } from '../../../../model/protocol/RunPair.ts';
import type { RunPosition } from '../../../../model/protocol/RunPosition.ts';
import { readOpenRun } from '../../../store/readOpenRun.ts';
import { isNumberIn } from '../../../ui/isNumberIn.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { latestSummary } from '../../shared/runData/latestSummary.ts';
import { cameraStore, currentView } from '../../timeline/camera.ts';
import type { MovieChoices } from './describeMovie.ts';
import styles from './Export.module.css';
import { VideoForm } from './LessonVideo.tsx';
import { listRanges, RANGE_STEP_US, type NamedRange } from './listRanges.ts';
import { Failure, Preview } from './Preview.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

interface Recording {
  readonly run: RunPosition;
  readonly moments: readonly Moment[];
  readonly ranges: readonly NamedRange[];
  readonly view: 'overview' | 'mesh';
}

/** Makes the video of a period of the open run, which must be paused. */
export function RunVideo({ masked }: { readonly masked: PairedRun | null }): ReactNode {
  const session = useSession();
  const t = useT();
  const [recording, setRecording] = useState<Recording | Error>();
  useEffect(
    () => void readRecording(session, masked, t).then(setRecording, setRecording),
    [session, masked, t],
  );
  if (recording === undefined) return <Preview>{null}</Preview>;
  if (recording instanceof Error) return <Failure why={recording.message} />;
  return <RangeVideo {...recording} />;
}

async function readRecording(
  session: RunSession,
  masked: PairedRun | null,
  t: T,
): Promise<Recording> {
  const open = await readOpenRun(session);
  const { summary, isLive } = session.state;
  if (open === null || summary === null || isLive) throw new Error(t('export.live'));
  const moments = valueOf(await session.ask('run.moments', null));
  const zoom = cameraStore.get(session).zoom && currentView(session);
  const ranges = listRanges(latestSummary(session, summary), zoom, t);
  if (ranges.length === 0) throw new Error(t('export.notStarted'));
  const view = document.querySelector('[data-testid="mesh"]')?.clientWidth ? 'mesh' : 'overview';
  return { run: { ...open.run, ...masked }, moments, ranges, view };
}

const EDGES = ['fromUs', 'toUs'] as const;
type Typed = Readonly<Record<keyof RunRange, string>>;

function typedOf({ fromUs, toUs }: RunRange): Typed {
  return { fromUs: String(fromUs / SECOND_US), toUs: String(toUs / SECOND_US) };
}

function RangeVideo({ run, moments, ranges, view }: Recording): ReactNode {
  const t = useT();
  const [typed, setTyped] = useState(() => typedOf(ranges[0] as RunRange));
  const [chosen, choose] = useState<MovieChoices>();
  const endS = (Math.ceil(run.atUs / RANGE_STEP_US) * RANGE_STEP_US) / SECOND_US;
  const fromUs = Math.round(Number(typed.fromUs) * SECOND_US);
  const toUs = Math.round(Number(typed.toUs) * SECOND_US);
  const isValid = EDGES.every((edge) => isNumberIn(typed[edge], 0, endS, 6)) && fromUs < toUs;
  const period = useMemo(() => {
    const range = { fromUs: Math.min(fromUs, run.atUs), toUs: Math.min(toUs, run.atUs) };
    return isValid ? lessonOfRange(run, moments, range, view) : null;
  }, [run, moments, view, isValid, fromUs, toUs]);
  const selected = ranges.findIndex((one) => one.fromUs === fromUs && one.toUs === toUs);
  return (
    <>
      <div className={styles.range}>
        <select
          aria-label={t('export.period')}
          value={selected}
          onChange={({ target }) => setTyped(typedOf(ranges[Number(target.value)] as RunRange))}
        >
          {selected < 0 && <option value={-1}>{t('export.ownRange')}</option>}
          {ranges.map(({ name }, at) => (
            <option key={name} value={at}>
              {name}
            </option>
          ))}
        </select>
        {EDGES.map((edge) => (
          <label key={edge}>
            {t(`export.${edge}`)}
            <input
              inputMode="decimal"
              value={typed[edge]}
              aria-invalid={!isValid}
              onChange={({ target }) => setTyped({ ...typed, [edge]: target.value })}
            />
          </label>
        ))}
      </div>
      {period === null ? (
        <Preview>
          <p role="alert">{t('export.badRange', { end: endS })}</p>
        </Preview>
      ) : (
        <VideoForm
          chosen={chosen}
          onChoose={choose}
          lesson={period.lesson}
          seed={run.setup.seed}
          period={period}
        />
      )}
    </>
  );
}
