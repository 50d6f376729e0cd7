import { ChevronDown, Pause, Play, StepBack, StepForward } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import { togglePlaying } from '../../store/actions.ts';
import { useRun } from '../../store/run.ts';
import { UNTIL, runUntilNext } from '../../store/time/runUntilNext.ts';
import { STEP_KEYS, STEP_UNITS, step, stepBy, useStepUnit } from '../../store/time/step.ts';
import { resumeFromNow, isPast } from '../../store/time/toNow.ts';
import {
  isArmed,
  setSlowing,
  SLOWED_NODES_MAX,
  useSlowMotion,
} from '../../store/time/slowMotion.ts';
import { DropHead, DropItem, DropMenu, DropRule } from '../../ui/DropMenu.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import styles from './Transport.module.css';

/**
 * The playback controls: back, play or pause, and forward. The adjacent menu selects the step unit.
 */
export function Transport({ isNarrow }: { readonly isNarrow: boolean }) {
  const t = useT();
  const isPlaying = useRun((run) => run.transport.playing);
  const isAtLiveEnd = useRun((run) => run.isLive && !isPast(run));
  const unit = useStepUnit();
  const play = (
    <IconButton
      label={t(isPlaying ? 'topbar.pause' : 'topbar.play')}
      keys="Space"
      icon={isPlaying ? <Pause size={16} /> : <Play size={16} />}
      whyNot={isAtLiveEnd ? t('live.noPace') : null}
      onClick={togglePlaying}
    />
  );
  if (isNarrow) return play;
  return (
    <div className={styles.transport}>
      <IconButton
        label={`${t('topbar.stepBack')} (${t(`topbar.by_${unit}`)})`}
        keys=","
        icon={<StepBack size={16} />}
        onClick={() => step(true)}
      />
      {play}
      <IconButton
        label={`${t('topbar.step')} (${t(`topbar.by_${unit}`)})`}
        keys="."
        icon={<StepForward size={16} />}
        whyNot={isAtLiveEnd ? t('live.noFuture') : null}
        onClick={() => step(false)}
      />
      <DropMenu
        className={styles.unit}
        label={t('topbar.stepBy')}
        trigger={<ChevronDown size={12} aria-hidden />}
      >
        <StepItems />
      </DropMenu>
    </div>
  );
}

/**
 * @param hasBack whether to include a step back item, for phones, whose top bar has no step buttons
 */
export function StepItems({ hasBack = false }: { readonly hasBack?: boolean }) {
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const unit = useStepUnit();
  const isSlowing = useSlowMotion(isArmed);
  const isTooLarge = useRun((run) => (run.setup?.processes.length ?? 0) > SLOWED_NODES_MAX);
  return (
    <>
      {hasBack && <DropItem onSelect={() => step(true)}>{t('topbar.stepBack')}</DropItem>}
      {hasBack && <DropItem onSelect={() => void resumeFromNow()}>{t('topbar.toNow')}</DropItem>}
      <DropHead>{t('topbar.stepBy')}</DropHead>
      {STEP_UNITS.map((name) => (
        <DropItem
          key={name}
          isChosen={name === unit}
          keys={STEP_KEYS[name]}
          leadsTo="main"
          onSelect={() => stepBy(name)}
        >
          {t(`topbar.by_${name}`)}
        </DropItem>
      ))}
      {!isLive && (
        <>
          <DropRule />
          {UNTIL.map(([name, kind]) => (
            <DropItem key={name} leadsTo="main" onSelect={() => void runUntilNext(kind)}>
              {t('topbar.runUntil')} {t(`topbar.until_${name}`)}
            </DropItem>
          ))}
          <DropRule />
          <DropItem
            isChosen={isSlowing}
            {...(isTooLarge && { note: t('notices.slowedUpTo', { max: SLOWED_NODES_MAX }) })}
            onSelect={() => setSlowing(!isSlowing)}
          >
            {t('topbar.slowDown')}
          </DropItem>
        </>
      )}
    </>
  );
}
