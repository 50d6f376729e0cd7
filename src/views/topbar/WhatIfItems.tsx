import { runCount } from '../../formats/questions/Question.ts';
import { useT } from '../../i18n/useT.ts';
import { compareOpenRun } from '../../store/compare/compareOpenRun.ts';
import { showResilienceCheck } from '../../store/headline/resilienceCheck.ts';
import { openDialog } from '../../store/layout.ts';
import { useRun, isLabRun } from '../../store/run.ts';
import { useManyRuns } from '../../store/manyRuns/manyRuns.ts';
import { DropItem } from '../../ui/DropMenu.tsx';
import { hidesCause } from '../../store/challenge/rules.ts';
import { useLesson } from '../../store/lesson/lesson.ts';

/** The menu items that open Compare, Many runs and the Resilience check. */
export function WhatIfItems() {
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const hidden = useLesson(hidesCause) ? t('notices.challengeHidesCause') : null;
  const whyNot = useRun(isLabRun) ? t('topbar.notInLab') : hidden;
  return (
    <>
      <DropItem
        description={t('help.whatIf_compare')}
        whyNot={isLive ? t('topbar.compareLive') : whyNot}
        onSelect={() => compareOpenRun()}
      >
        {t('topbar.compare')}
      </DropItem>
      <DropItem
        description={t('help.whatIf_runs')}
        whyNot={isLive ? t('live.noOpen') : whyNot}
        onSelect={() => openDialog('runs')}
      >
        {t('runs.title')} <ExperimentProgress />
      </DropItem>
      <DropItem
        description={t('help.whatIf_safety')}
        whyNot={hidden}
        onSelect={showResilienceCheck}
      >
        {t('app.resilience')}
      </DropItem>
    </>
  );
}

/** Shows the progress of an experiment that continues in the background. */
export function ExperimentProgress() {
  const percent = useManyRuns(({ experiment, isPlaying }) => {
    const runs = isPlaying && experiment !== null ? runCount(experiment.many.question) : 0;
    return runs === 0 ? null : Math.floor((100 * (experiment?.many.done ?? 0)) / runs);
  });
  return percent !== null && <small>{percent} %</small>;
}
