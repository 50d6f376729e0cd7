import { useT, type T } from '../../shared/language/useT.ts';
import { describeObstacle } from '../../../../text/sentences/headline/obstacleWords.ts';
import { hidesCause } from '../../../store/challenge/rules.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { readSteps, type MonitoredView, type FailoverStage } from './readSteps.ts';
import { lessonStore } from '../../../store/lesson/lesson.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Sentinels.module.css';

/** Answers the tab's question in a sentence, and with a card for each step. */
export function Steps({ monitored }: { readonly monitored: MonitoredView }) {
  const workspace = useWorkspace();
  const t = useT();
  const nameOf = useNameOf();
  const steps = readSteps(monitored);
  const { summary, view } = monitored;
  const isExposed = view && summary.exposed.some(({ masters }) => masters.includes(view.address));
  return (
    <>
      <p data-testid="failover-progress">
        {describeProgress(workspace, monitored, steps, nameOf, t)}{' '}
        {isExposed &&
          !monitored.failover?.waitingFor &&
          t('sentinels.exposed', { name: nameOf(view.address) })}
      </p>
      <ol className={styles.steps}>
        {steps.map(({ name, state, lines }, at) => (
          <li key={name} data-state={state} aria-current={state === 'current' ? 'step' : undefined}>
            <h3>
              <b>{state === 'done' ? '✓' : at + 1}</b> {t(`sentinels.stage_${name}`)}
            </h3>
            {(state === 'blocked' || state === 'skipped') && <p>{t(`sentinels.${state}`)}</p>}
            {lines.map(({ key, params }) => (
              <p key={`${key} ${params['name']}`}>{t(`sentinels.${key}`, params)}</p>
            ))}
          </li>
        ))}
      </ol>
    </>
  );
}

function describeProgress(
  workspace: Workspace,
  { failover }: MonitoredView,
  steps: readonly FailoverStage[],
  nameOf: (node: number) => string,
  t: T,
): string {
  if (failover === undefined) return t('sentinels.idle');
  const names = { master: nameOf(failover.master), winner: nameOf(failover.winner) };
  const at = steps.findIndex(({ state }) => state === 'current' || state === 'blocked');
  if (at < 0) return t('sentinels.finished', names);
  const obstacle = hidesCause(lessonStore.get(workspace))
    ? ''
    : describeObstacle(failover, nameOf, t);
  return `${t('sentinels.running', { ...names, step: at + 1 })} ${obstacle}`;
}
