import { ChevronLeft, ChevronRight } from 'lucide-react';
import { memo, type RefObject } from 'react';
import type { Rows } from '../../../model/base/csv.ts';
import { useT } from '../shared/language/useT.ts';
import { showTrack, TRACKS, useLayout } from '../../store/layout.ts';
import { isClusterRun } from '../../store/run.ts';
import { isPast } from '../../store/time/toNow.ts';
import { traceStore } from '../../store/trace.ts';
import { Button } from '../../ui/Button.tsx';
import { DropHead, DropItem, DropMenu, DropRule } from '../../ui/DropMenu.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { SaveItems } from '../shared/chart/SaveChart.tsx';
import rows from './failover/Rows.module.css';
import { chooseRange, panBy, useCamera, zoomAtCursor, type TimelineMode } from './camera.ts';
import type { TimelineData } from './readTimeline.ts';
import styles from './Timeline.module.css';
import { useRunWords, type RunWords } from './useRunWords.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession } from '../../store/session/context.ts';

const MODES: readonly TimelineMode[] = ['rollout', 'failover', 'whole', 'live'];

const MOVES = [
  { word: 'zoomIn', keys: 'W', move: zoomAtCursor, by: 1 / 1.5 },
  { word: 'zoomOut', keys: 'S', move: zoomAtCursor, by: 1.5 },
  { word: 'panLeft', keys: 'A', move: panBy, by: -0.3 },
  { word: 'panRight', keys: 'D', move: panBy, by: 0.3 },
] as const;

type Ranges = Pick<
  TimelineData,
  'mode' | 'episode' | 'episodes' | 'rollouts' | 'rolloutKind' | 'newestUs'
>;

interface ControlsProps extends Ranges {
  readonly plot: RefObject<Element | null>;
  readonly hasLegend: boolean;
}

/**
 * The legend, and the controls for the time range, the tracks and the export. They do not render
 * with the tracks, because an open menu is costly to render.
 */
export const TimelineControls = memo(Controls);

function Controls({ plot, hasLegend, ...data }: ControlsProps) {
  const session = useSession();
  const t = useT();
  const isNarrow = useIsNarrow();
  const words = useRunWords();
  const isFixed = useCamera(({ zoom }) => zoom?.isFollowing === false);
  const isBack = useRun(isPast);
  const isMissing = {
    rollout: data.rollouts.length === 0,
    failover: data.episodes.length === 0,
    whole: false,
    live: false,
  };
  const modes = MODES.filter((mode) => !isMissing[mode]).map((mode) => ({
    label: t(`failover.mode_${mode === 'rollout' ? data.rolloutKind : mode}`),
    isChosen: mode === data.mode && !isFixed && !(mode === 'live' && isBack),
    select: () =>
      chooseRange(session, mode, mode === 'failover' ? episodeToShow(session, data) : null),
  }));
  return (
    <div className={styles.controls}>
      {!isNarrow && hasLegend && <Legend />}
      <Stepper data={data} />
      {!isNarrow && (
        <fieldset className={styles.modes} aria-label={t('failover.range')}>
          {modes.map(({ label, isChosen, select }) => (
            <Button key={label} look="quiet" aria-pressed={isChosen} onClick={select}>
              {label}
            </Button>
          ))}
        </fieldset>
      )}
      <DropMenu look="quiet" trigger={t('timeline.tracks')} hasChevron>
        <TrackItems />
        {isNarrow && (
          <>
            <DropRule />
            {modes.map(({ label, isChosen, select }) => (
              <DropItem key={label} isChosen={isChosen} onSelect={select}>
                {label}
              </DropItem>
            ))}
          </>
        )}
        <DropRule />
        {MOVES.map(({ word, keys, move, by }) => (
          <DropItem key={word} keys={keys} onSelect={() => move(session, by)}>
            {t(`timeline.${word}`)}
          </DropItem>
        ))}
        <DropRule />
        <DropHead>{t('picture.save', { title: t('timeline.tab') })}</DropHead>
        <SaveItems
          name="timeline"
          title={t('timeline.tab')}
          chart={plot}
          rows={() => eventRows(session, words)}
        />
      </DropMenu>
    </div>
  );
}

export function TrackItems() {
  const t = useT();
  const shown = useLayout((layout) => layout.tracks);
  const isCluster = useRun(isClusterRun);
  return TRACKS.filter((track) => isCluster || track !== 'migrations').map((track) => (
    <DropItem
      key={track}
      isChosen={shown.includes(track)}
      onSelect={() => showTrack(track, !shown.includes(track))}
    >
      {t(`timeline.track_${track}`)}
    </DropItem>
  ));
}

export function Legend() {
  const t = useT();
  const access = useRun(({ summary }) => summary?.availability.judgedBy ?? 'writes');
  const words = {
    served: t(`failover.served_${access}`),
    atRisk: t('timeline.legendUnsafe'),
    failing: t('failover.failing'),
  };
  return (
    <span className={styles.legend} aria-hidden>
      {Object.entries(words).map(([look, word]) => (
        <span key={look}>
          <i className={rows.span} data-look={look} /> {word}
        </span>
      ))}
    </span>
  );
}

/** Explains the marks of a rollout's rows, and says that its outages can be selected. */
export function RolloutLegend({ hasOutage }: { readonly hasOutage: boolean }) {
  const t = useT();
  return (
    <p className={styles.hint}>
      <i className={rows.mark} data-look="ready" /> {t('failover.ready')}{' '}
      {hasOutage && t('failover.selectOutage')}
    </p>
  );
}

/**
 * Returns the key of the failover that is already shown or, if the cursor is before the newest
 * fault, of the first one. After a rewind to before the first fault, no failover would be selected
 * automatically.
 */
function episodeToShow(
  session: RunSession,
  { mode, episode, episodes, newestUs }: Ranges,
): string | null {
  if (mode === 'rollout') return episodes.at(-1) ?? null;
  return episode ?? (session.state.transport.nowUs < newestUs ? (episodes[0] ?? null) : null);
}

const STEP_WORDS = {
  failover: {
    earlier: 'phases.earlier',
    later: 'phases.later',
    noEarlier: 'phases.noEarlier',
    noLater: 'phases.noLater',
  },
  rollout: {
    earlier: 'failover.earlierPart',
    later: 'failover.laterPart',
    noEarlier: 'failover.noEarlierPart',
    noLater: 'failover.noLaterPart',
  },
} as const;

function Stepper({ data }: { readonly data: Ranges }) {
  const session = useSession();
  const t = useT();
  const { mode, episode } = data;
  const episodes = mode === 'rollout' ? data.rollouts : data.episodes;
  const words = STEP_WORDS[mode === 'rollout' ? mode : 'failover'];
  const place = episodes.indexOf(episode ?? '');
  if (place < 0 || episodes.length < 2) return null;
  const earlier = episodes[place - 1];
  const later = episodes[place + 1];
  return (
    <span className={styles.stepper}>
      <IconButton
        icon={<ChevronLeft size={16} />}
        label={t(words.earlier)}
        whyNot={earlier === undefined ? t(words.noEarlier) : null}
        onClick={() => chooseRange(session, mode, earlier)}
      />
      {t('phases.place', { at: place + 1, of: episodes.length })}
      <IconButton
        icon={<ChevronRight size={16} />}
        label={t(words.later)}
        whyNot={later === undefined ? t(words.noLater) : null}
        onClick={() => chooseRange(session, mode, later)}
      />
    </span>
  );
}

/** Returns the run's trace events as rows for CSV export. */
function eventRows(session: RunSession, { nameOf, textOf }: RunWords): Rows {
  const events = traceStore.get(session).list.events.map((event) => {
    const { atUs, node, kind } = event;
    return [atUs / 1e6, node < 0 ? null : nameOf(node), kind, textOf(event)];
  });
  return [['time_s', 'node', 'kind', 'event'], ...events];
}
