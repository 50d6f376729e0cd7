import { useState } from 'react';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import {
  FREEZE_S,
  TIMEOUT_SEEDS,
  timeoutQuestion,
  TIMEOUTS_MS,
} from '../../../../analysis/runs/experiments/timeoutQuestion.ts';
import { canOpenStart } from '../../../store/layout.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { openQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './TimeoutSlider.module.css';
import { useTimeoutCosts } from './useTimeoutCosts.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

/**
 * The outage duration, in seconds, at which the outage bar is full. It is slightly longer than the
 * outage at the slider's highest node timeout.
 */
const OUTAGE_S_MAX = 25;
/**
 * The node timeouts to compare in the "Many runs" panel. They are a subset of the slider's values,
 * because the panel limits the number of compared configurations.
 */
const COMPARED_MS = [100, 500, 1_000, 2_000, 5_000, 15_000];

/**
 * A slider for cluster-node-timeout, with two bars that show the trade-off between a short and a
 * long timeout. It is shown only at the lesson steps that enable it.
 */
export function TimeoutSlider() {
  const state = useLesson((lesson) => lesson.state);
  if (state?.lesson.steps[state.at]?.look !== 'timeout') return null;
  return <Slider key={`${state.lesson.name}/${state.at}`} first={state.facts.setup} />;
}

function Slider({ first }: { readonly first: RunSetup }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const [setup] = useState(first);
  const [place, setPlace] = useState(TIMEOUTS_MS.length - 1);
  const timeoutMs = TIMEOUTS_MS[place] ?? 0;
  const { costs, error } = useTimeoutCosts(setup, timeoutMs);
  const timeout = `${timeoutMs / 1_000} s`;
  const { median = 0, runs = 0 } = costs?.outage ?? {};
  const alarms = costs?.replaced.some ?? 0;
  const outage = Number.isFinite(median) ? formatDuration(median * 1_000_000) : t('lesson.noEnd');
  return (
    <aside
      className={styles.card}
      aria-label={t('lesson.timeoutCosts')}
      aria-busy={runs < TIMEOUT_SEEDS && error === null}
    >
      <label className={styles.slider}>
        cluster-node-timeout <b>{timeout}</b>
        <input
          type="range"
          max={TIMEOUTS_MS.length - 1}
          value={place}
          aria-valuetext={timeout}
          onChange={(event) => setPlace(event.target.valueAsNumber)}
        />
      </label>
      <Bar
        name={t('lesson.outageBar')}
        share={median / OUTAGE_S_MAX}
        value={runs === 0 ? '…' : outage}
      />
      <Bar
        name={t('lesson.alarmsBar', { seconds: FREEZE_S })}
        share={runs === 0 ? 0 : alarms / runs}
        value={runs === 0 ? '…' : t('topics.some', { done: alarms, of: runs })}
        isAlarm
      />
      <p className={styles.basis}>
        {error ? t('notices.problem', { text: error.text }) : t('lesson.medianOf', { runs })}
        {canOpenStart(session) && (
          <Button
            look="quiet"
            onClick={() => openQuestion(workspace, timeoutQuestion(setup, COMPARED_MS))}
          >
            {t('runs.title')}…
          </Button>
        )}
      </p>
    </aside>
  );
}

interface BarProps {
  readonly name: string;
  readonly value: string;
  readonly share: number;
  readonly isAlarm?: true;
}

function Bar({ name, value, share, isAlarm }: BarProps) {
  return (
    <p className={styles.bar}>
      {name} <b>{value}</b>
      <span data-alarm={isAlarm} style={{ backgroundSize: `${Math.min(1, share) * 100}% 100%` }} />
    </p>
  );
}
