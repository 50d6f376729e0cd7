import { sayCode, useT } from '../../i18n/useT.ts';
import { nameOf, useNameOf } from '../../store/nodeNames.ts';
import { togglePlaying } from '../../store/actions.ts';
import { EVERYONE, lookThrough, useLayout } from '../../store/layout.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { isClusterRun, useRun } from '../../store/run.ts';
import { isToldByTrials, needsRemedy, warningOf } from '../../analysis/story/findings.ts';
import { useSlowMotion } from '../../store/time/slowMotion.ts';
import { Button } from '../../ui/Button.tsx';
import { useMedia } from '../../ui/useMedia.ts';
import { later } from '../../ui/later.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import { useLasts } from '../../ui/useLasts.ts';
import { useSettled } from '../../ui/useSettled.ts';
import { BySize } from '../BySize.tsx';
import { OfferButton, useAim } from './OfferButton.tsx';
import styles from './StoryLine.module.css';
import { sayStory, type Cast } from './storyWords.ts';
import { useStory, type PageStory } from './useStory.ts';

const LearnOffer = later(() => import('./LearnOffer.tsx').then((part) => part.LearnOffer));
const Proven = later(() => import('./Proven.tsx').then((part) => part.Proven));
const Aside = later(() => import('./Proven.tsx').then((part) => part.Aside));
const Warning = later(() => import('./Warning.tsx').then((part) => part.Warning));
const CrowdSentence = later(() => import('./CrowdSentence.tsx').then((part) => part.CrowdSentence));
const SlowMotion = later(() => import('./SlowMotion.tsx').then((part) => part.SlowMotion));

/**
 * One line above the Stage: what is going on, for somebody who has never seen a cluster, and what to do
 * next. Also what the pointer does now, or whose eyes these are.
 */
export function StoryLine() {
  const t = useT();
  const isTouched = useMedia('(pointer: coarse)');
  const isDrawingWall = useLayout((layout) => layout.isDrawingWall);
  const seenBy = useLayout((layout) => layout.seenBy);
  return (
    <section className={styles.line} aria-label={t('story.label')} tabIndex={-1}>
      {isDrawingWall && (
        <p className={styles.text}>
          {t('stage.drawHint')} {!isTouched && t('stage.drawEnd')}
        </p>
      )}
      {!isDrawingWall && seenBy !== EVERYONE && <Eyes node={seenBy} />}
      {!isDrawingWall && seenBy === EVERYONE && (
        <BySize
          few={<StorySentence />}
          crowd={
            <CrowdSentence>
              <StorySentence />
            </CrowdSentence>
          }
        />
      )}
      <SlowMotion />
    </section>
  );
}

function Eyes({ node }: { readonly node: number }) {
  const t = useT();
  const name = useNameOf()(node);
  return (
    <>
      <p className={styles.text} data-strong>
        {t('stage.seenBy', { name })}
      </p>
      <Button className={styles.offer} onClick={() => lookThrough(EVERYONE)}>
        {t('inspector.lookNormally')}
      </Button>
    </>
  );
}

/** Phases of a failover, and what is known of a fault, can follow each other faster than anybody reads. */
const READ_MS = 150;

function StorySentence() {
  const t = useT();
  const story = useStory();
  const isSlow = useSlowMotion(({ beats }) => beats.length > 0);
  const isFirst =
    useRun((run) => run.setup?.scenario === 'three') && story.isUntouched && story.code === null;
  const isLeft = useLeftLesson();
  const cast: Cast = { nameOf };
  const intro = useIntro(story);
  const text = intro ?? sayStory(story, cast);
  // One string is the same as long as it reads the same.
  const told = useSettled(JSON.stringify({ text, offers: story.offers }), READ_MS);
  const { text: shown, offers } = JSON.parse(told) as Pick<PageStory, 'offers'> & { text: string };
  const isProven = useRun(({ diagnosis }) => isToldByTrials(diagnosis, story.code));
  const isAcute = useRun(({ diagnosis }) => needsRemedy(diagnosis));
  const isWarned = useRun(({ survey }) => warningOf(survey) !== null) && intro !== null;
  useAim(isSlow || isProven || isWarned ? [] : offers);
  if (isWarned) return <Warning />;
  const why = offers.filter(({ deed }) => deed === 'why' || deed === 'openSlot');
  if (isAcute)
    return (
      <Proven told={isProven ? null : shown}>
        {why.map((offer) => (
          <OfferButton key={offer.deed} offer={offer} cast={cast} />
        ))}
        {isLeft && <LearnOffer />}
      </Proven>
    );
  return (
    <>
      {/* Spoken as it goes on: what others see on the Stage. */}
      <p className={styles.text} aria-live="polite" data-long={isLong(shown, offers.length)}>
        {shown}
        {offers.some(({ deed }) => deed === 'why') && (
          <span className="visually-hidden"> {t('story.lost')}</span>
        )}
      </p>
      {(isSlow ? [] : offers).map((offer) => (
        <OfferButton key={`${offer.deed}/${offer.node}`} offer={offer} cast={cast} />
      ))}
      {!isSlow && <Aside offers={offers} />}
      {offers.length === 0 && !isSlow && <GoOn />}
      {(isFirst || isLeft) && <LearnOffer />}
    </>
  );
}

/** The run of a lesson, which is everybody's now, or another one while a lesson waits half-way. */
function useLeftLesson(): boolean {
  const isOfLesson = useRun((run) => run.setup?.scenario.startsWith('lesson-') === true);
  const isInLesson = useLesson(isLessonOpen);
  const isHalfWay = useLesson(
    ({ left }) => left !== null && left.state.at < left.state.lesson.steps.length - 1,
  );
  return !isInLesson && (isOfLesson || isHalfWay);
}

/** A Chinese character is as wide as two letters, a button as twenty. */
function isLong(text: string, buttons: number): true | undefined {
  const letters = text.length + (text.match(/[\u2e80-\uffff]/g)?.length ?? 0);
  return letters + buttons * 20 > 100 || undefined;
}

/** A run stands still for a moment when it is opened, and while it is stepped through. */
const STILL_MS = 400;

/** In a run that stands still nothing comes of what is told. */
function GoOn() {
  const t = useT();
  const isStill = useRun(({ isLive, transport }) => !isLive && !transport.playing);
  if (!useLasts(isStill, STILL_MS)) return null;
  return (
    <Button className={styles.offer} onClick={togglePlaying}>
      {t('topbar.play')}
      <Kbd keys="Space" />
    </Button>
  );
}

/** The introduction of the run; null = something has happened since. */
function useIntro({ isUntouched, code }: PageStory): string | null {
  const t = useT();
  const isCluster = useRun(isClusterRun);
  const isWatched = useRun(({ summary }) => (summary?.sentinels.length ?? 0) > 0);
  const scenario = useRun((run) => run.setup?.scenario ?? '');
  if (!isUntouched || code !== null) return null;
  const alone = isWatched ? 'story.introWatched' : 'story.introAlone';
  return sayCode(`story.intro_${scenario}`, {}, t(isCluster ? 'story.intro' : alone));
}
