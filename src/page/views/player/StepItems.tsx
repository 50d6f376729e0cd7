import { useT } from '../shared/language/useT.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { offersMoments } from '../../store/time/offersMoments.ts';
import {
  isArmed,
  setSlowing,
  SLOWED_NODES_MAX,
  useSlowMotion,
} from '../../store/time/slowMotion.ts';
import { STEP_KEYS, STEP_UNITS, step, stepBy, useStepUnit } from '../../store/time/step.ts';
import { isPast, resumeFromNow } from '../../store/time/toNow.ts';
import { DropHead, DropItem, DropRule, DropSub } from '../../ui/DropMenu.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { useRun, useSession, useWorkspace } from '../../store/session/context.ts';

const MomentItems = lazyComponent(() =>
  import('./MomentItems.tsx').then((part) => part.MomentItems),
);

/** The speed menu's items for stepping, running until a moment, and slow motion. */
export function StepItems() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const isBack = useRun(isPast);
  const hasMoments = useLesson((open) => offersMoments(session, open));
  const unit = useStepUnit();
  const isSlowing = useSlowMotion(isArmed);
  const isTooLarge = useRun((run) => (run.setup?.processes.length ?? 0) > SLOWED_NODES_MAX);
  return (
    <>
      <DropItem keys="," leadsTo="main" onSelect={() => step(session, true)}>
        {t('topbar.stepBack')}
      </DropItem>
      <DropItem
        keys="."
        leadsTo="main"
        whyNot={isLive && !isBack ? t('live.noFuture') : null}
        onSelect={() => step(session, false)}
      >
        {t('topbar.step')}
      </DropItem>
      {isBack && (
        <DropItem onSelect={() => void resumeFromNow(session)}>{t('topbar.toNow')}</DropItem>
      )}
      <DropHead>{t('topbar.stepBy')}</DropHead>
      {STEP_UNITS.map((name) => (
        <DropItem
          key={name}
          isChosen={name === unit}
          keys={STEP_KEYS[name]}
          leadsTo="main"
          onSelect={() => stepBy(session, name)}
        >
          {t(`topbar.by_${name}`)}
        </DropItem>
      ))}
      {!isLive && (
        <>
          <DropRule />
          {hasMoments && (
            <DropSub title={t('topbar.runUntil')}>
              <MomentItems />
            </DropSub>
          )}
          <DropItem
            isChosen={isSlowing}
            {...(isTooLarge && { note: t('notices.slowedUpTo', { max: SLOWED_NODES_MAX }) })}
            onSelect={() => setSlowing(workspace, !isSlowing)}
          >
            {t('topbar.slowDown')}
          </DropItem>
        </>
      )}
    </>
  );
}
