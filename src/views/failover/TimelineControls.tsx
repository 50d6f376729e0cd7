import { ChevronLeft, ChevronRight, Ellipsis } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import { setDockOpen, showSheetTab, useLayout } from '../../store/layout.ts';
import { runStore } from '../../store/run.ts';
import { resumeFromNow, isPast } from '../../store/time/toNow.ts';
import { Button } from '../../ui/Button.tsx';
import { DropItem, DropMenu, DropRule } from '../../ui/DropMenu.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import styles from './FailoverTimeline.module.css';
import type { TimelineData } from './readTimeline.ts';
import { chooseTimeline, type TimelineMode } from './timelineChoice.ts';

const MODES: readonly TimelineMode[] = ['failover', 'whole', 'live'];

function choose(
  { newestUs }: TimelineData,
  mode: TimelineMode,
  episode: string | null = null,
): void {
  chooseTimeline({ mode, episode, newestUs });
  if (mode === 'live' && isPast(runStore.getState())) void resumeFromNow();
}

/** Controls that select the time range, step through the failovers, and open the full timeline. */
export function TimelineControls({ data }: { readonly data: TimelineData }) {
  const t = useT();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const modes = MODES.filter((mode) => mode !== 'failover' || data.episodes.length > 0);
  const select = (mode: TimelineMode): void =>
    choose(data, mode, mode === 'failover' ? episodeAhead(data) : null);
  if (useIsNarrow())
    return (
      <div className={styles.controls}>
        <Stepper data={data} />
        <DropMenu
          look="quiet"
          label={t('failover.range')}
          trigger={<Ellipsis size={16} aria-hidden />}
        >
          {modes.map((mode) => (
            <DropItem key={mode} isChosen={mode === data.mode} onSelect={() => select(mode)}>
              {t(`failover.mode_${mode}`)}
            </DropItem>
          ))}
          <DropRule />
          <DropItem onSelect={() => showSheetTab('timeline')}>{t('failover.lanes')}</DropItem>
        </DropMenu>
      </div>
    );
  return (
    <div className={styles.controls}>
      <Stepper data={data} />
      <fieldset className={styles.modes} aria-label={t('failover.range')}>
        {modes.map((mode) => (
          <Button
            key={mode}
            look="quiet"
            aria-pressed={mode === data.mode}
            onClick={() => select(mode)}
          >
            {t(`failover.mode_${mode}`)}
          </Button>
        ))}
      </fieldset>
      {!isPresenting && (
        <Button look="quiet" onClick={() => setDockOpen('lanes', true)}>
          {t('failover.lanes')}
        </Button>
      )}
    </div>
  );
}

/**
 * Returns the key of the first failover if the playback position is before the newest fault, and
 * null otherwise. After a rewind to before the first fault, no failover would be selected
 * automatically, so this key gives the timeline one to show.
 */
function episodeAhead({ episodes, newestUs }: TimelineData): string | null {
  return runStore.getState().transport.nowUs < newestUs ? (episodes[0] ?? null) : null;
}

function Stepper({ data }: { readonly data: TimelineData }) {
  const t = useT();
  const { framed, episodes } = data;
  if (framed === null || episodes.length < 2) return null;
  const [earlier, later] = [episodes[framed.place - 1], episodes[framed.place + 1]];
  return (
    <span className={styles.stepper}>
      <IconButton
        icon={<ChevronLeft size={16} />}
        label={t('phases.earlier')}
        whyNot={earlier === undefined ? t('phases.noEarlier') : null}
        onClick={() => choose(data, 'failover', earlier)}
      />
      {t('phases.place', { at: framed.place + 1, of: episodes.length })}
      <IconButton
        icon={<ChevronRight size={16} />}
        label={t('phases.later')}
        whyNot={later === undefined ? t('phases.noLater') : null}
        onClick={() => choose(data, 'failover', later)}
      />
    </span>
  );
}
