import { useLayout } from '../../store/layout.ts';
import { openPlace, PLACES, usePlace, type PlaceName } from '../../store/places.ts';
import { openLearn, QUESTIONS_PAGE } from '../../store/learn.ts';
import { Button } from '../../ui/Button.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { useT } from '../shared/language/useT.ts';
import { useRun } from '../../store/session/context.ts';
import styles from './TopBar.module.css';

const Progress = lazyComponent(
  () => import('./ExperimentProgress.tsx').then((part) => part.ExperimentProgress),
  // Every experiment starts on this page.
  function useIsNeeded() {
    return useLayout((layout) => layout.dialog === 'runs');
  },
);

/** Play, Learn, Experiment and Test. A phone has room for Learn, or for the current place and Play. */
export function Places({ isNarrow }: { readonly isNarrow: boolean }) {
  const t = useT();
  const current = usePlace();
  const isLive = useRun((run) => run.isLive);
  const few: readonly PlaceName[] = current === 'play' ? ['learn'] : ['play', current];
  return (
    <nav className={styles.places} aria-label={t('topbar.places')}>
      {(isNarrow ? few : PLACES).map((place) => {
        const name = t(`topbar.place_${place}`);
        return (
          <Button
            key={place}
            look="quiet"
            // The button that starts the clock is also named Play.
            aria-label={place === 'play' ? t('topbar.playground') : undefined}
            aria-current={place === current ? 'page' : undefined}
            aria-keyshortcuts={place === 'learn' ? 'G' : undefined}
            whyNot={isLive && (place === 'learn' || place === 'runs') ? t('live.noOpen') : null}
            onClick={() =>
              place !== current &&
              (place === 'learn' ? openLearn(QUESTIONS_PAGE) : openPlace(place))
            }
          >
            <span data-name={name}>{name}</span>
            {place === 'runs' && <Progress />}
          </Button>
        );
      })}
    </nav>
  );
}
