import { useMemo, type CSSProperties } from 'react';
import { agreeUntil } from '../../../content/lessons/editing/agreeUntil.ts';
import { runOfStep, type Outline } from '../../../content/lessons/editing/Outline.ts';
import { IDLE_US } from '../../../content/lessons/stepTarget.ts';
import { formatClock, formatDuration } from '../../../model/base/formatTime.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { momentLabel } from '../../../text/sentences/moments/momentLabel.ts';
import { usedShards } from '../../charts/failover/serviceNow.ts';
import { serviceSpans } from '../../charts/failover/serviceSpans.ts';
import { momentAxis, type MomentAxis } from '../../charts/time/momentAxis.ts';
import { selectStep } from '../../store/lessonEditor/edits.ts';
import { latestSummaryStore } from '../../store/lessonEditor/latestSummary.ts';
import { pauseRun } from '../../store/lessonEditor/showStep.ts';
import { momentsStore } from '../../store/time/moments.ts';
import { endSeek, seek } from '../../store/time/seek.ts';
import { serviceLabels } from '../shared/labels/serviceWords.ts';
import { useT } from '../shared/language/useT.ts';
import { useRun, useScopedStore, useSession, useWorkspace } from '../../store/session/context.ts';
import styles from './StepsTrack.module.css';

const SLIDER_STEPS = 400;

interface PlacedStep {
  readonly at: number;
  readonly atUs: number;
}

/** The editor's timeline: the steps on the open branch, its other moments, and the state of writes. */
export function StepsTrack({ outline }: { readonly outline: Outline }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const moments = useScopedStore(momentsStore, (state) => state.moments);
  const headUs = useRun(({ transport }) => Math.max(transport.headUs, transport.nowUs));
  const steps = useStepsOfOpenRun(outline);
  const times = [...moments, ...steps].map(({ atUs }) => atUs);
  const axis = momentAxis([0, ...times, endOf(Math.max(0, ...times), headUs)]);
  const place = (atUs: number): CSSProperties => ({ left: `${axis.positionOf(atUs) * 100}%` });
  const others = moments.filter(({ atUs }) => !steps.some((step) => step.atUs === atUs));
  const labelAt = (atUs: number): string =>
    others.flatMap((one) => (one.atUs === atUs ? momentLabel(one, t) : [])).join(' · ');
  return (
    <section className={styles.track} aria-label={t('lessonEditor.track')}>
      <span className={styles.name}>{t('lessonEditor.steps')}</span>
      <div className={styles.marks}>
        <Skips axis={axis} steps={steps} />
        {[...new Set(others.map(({ atUs }) => atUs))].map((atUs) => (
          <button
            key={atUs}
            type="button"
            className={styles.dot}
            style={place(atUs)}
            title={labelAt(atUs)}
            aria-label={labelAt(atUs)}
            onClick={() => void pauseRun(workspace).then(() => seek(session, atUs))}
          />
        ))}
        {steps.map(({ at, atUs }, index) => (
          <button
            key={at}
            type="button"
            className={styles.step}
            style={{ ...place(atUs), marginLeft: 14 * countBefore(steps, index) }}
            aria-label={t('lessonEditor.step', { step: at + 1 })}
            aria-current={at === outline.at ? 'step' : undefined}
            onClick={() => void selectStep(workspace, at)}
          >
            {at + 1}
          </button>
        ))}
      </div>
      <span className={styles.name}>{t('lessonEditor.writes')}</span>
      <div className={styles.band}>
        <Service axis={axis} />
        <Cursor axis={axis} />
      </div>
    </section>
  );
}

/** The axis grows in a few large steps, so that its marks stay in place while the run plays. */
function endOf(lastUs: number, headUs: number): number {
  let roomUs = SECOND_US;
  while (lastUs + roomUs < headUs) roomUs *= 4;
  return lastUs + roomUs;
}

/** Counts the earlier steps that stop at the same time as one of the steps. */
function countBefore(steps: readonly PlacedStep[], index: number): number {
  return steps.slice(0, index).filter(({ atUs }) => atUs === steps[index]?.atUs).length;
}

function useStepsOfOpenRun(outline: Outline): readonly PlacedStep[] {
  const session = useSession();
  const setup = useRun((run) => run.setup);
  const inputs = useRun(({ branches }) => (branches.length === 0 ? null : session.inputs));
  return useMemo(
    () =>
      outline.timings.flatMap(({ atUs }, at) => {
        const run = runOfStep(outline, at);
        if (atUs === null || run === null || setup === null || inputs === null) return [];
        return agreeUntil(run, { setup, inputs }, atUs) ? [{ at, atUs }] : [];
      }),
    [outline, setup, inputs],
  );
}

interface AxisProps {
  readonly axis: MomentAxis;
}

/** Labels the idle time between the first step and the last one. */
function Skips({ axis, steps }: AxisProps & { readonly steps: readonly PlacedStep[] }) {
  const t = useT();
  const times = steps.map(({ atUs }) => atUs);
  return axis.timesUs.map((toUs, at) => {
    const fromUs = axis.timesUs[at - 1] ?? toUs;
    const isBetween = fromUs >= Math.min(...times) && toUs <= Math.max(...times);
    if (!isBetween || toUs - fromUs <= IDLE_US) return null;
    return (
      <small key={toUs} className={styles.skips} style={spanStyle(axis, fromUs, toUs)}>
        {t('lessonEditor.skips', { time: formatDuration(toUs - fromUs) })}
      </small>
    );
  });
}

function spanStyle({ positionOf }: MomentAxis, fromUs: number, toUs: number): CSSProperties {
  const left = positionOf(fromUs);
  return { left: `${left * 100}%`, width: `${(positionOf(toUs) - left) * 100}%` };
}

function Service({ axis }: AxisProps) {
  const t = useT();
  const summary = useScopedStore(latestSummaryStore, (state) => state.summary);
  if (summary === null) return null;
  return serviceSpans(summary, usedShards(summary))
    .filter(({ fromUs }) => fromUs < summary.nowUs)
    .map((span) => {
      const labels = serviceLabels(t, span, summary.availability.judgedBy);
      return (
        <small
          key={span.fromUs}
          data-look={span.look}
          title={labels[0]}
          style={spanStyle(axis, span.fromUs, Math.min(span.toUs, summary.nowUs))}
        >
          <span>{labels.at(-2) ?? labels[0]}</span>
        </small>
      );
    });
}

function Cursor({ axis }: AxisProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const nowUs = useRun(({ transport }) => transport.nowUs);
  return (
    <input
      type="range"
      aria-label={t('lessonEditor.time')}
      aria-valuetext={formatClock(nowUs)}
      max={SLIDER_STEPS}
      value={Math.round(axis.positionOf(nowUs) * SLIDER_STEPS)}
      onChange={({ target }) => seek(session, axis.timeAt(Number(target.value) / SLIDER_STEPS))}
      onPointerDown={() => void pauseRun(workspace)}
      onPointerUp={() => endSeek(session)}
    />
  );
}
