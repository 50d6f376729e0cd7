import { ArrowDown, ArrowRight, Check } from 'lucide-react';
import { Fragment } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { DurabilityView } from '../../../../model/protocol/DurabilityView.ts';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import { hueOfNode } from '../../shared/chart/hueOf.ts';
import styles from './Persistence.module.css';
import { describeArrow, explainPlaces, groupWrites, PLACES, type DataPlace } from './placeWords.ts';
import { useSession } from '../../../store/session/context.ts';

interface PlacesProps {
  readonly view: DurabilityView;
  readonly name: string;
  /** False in a challenge whose learner has to find the cause of a problem. */
  readonly isExplained: boolean;
}

/** The path of a write from the memory through the page cache to the disk. */
export function Places({ view, name, isExplained }: PlacesProps) {
  const session = useSession();
  const t = useT();
  if (view.process?.activity === 'loading') return <p>{t('disk.activity_loading', { name })}</p>;
  const sentences = isExplained ? explainPlaces(view, name, t) : [];
  return (
    <div className={styles.path} style={hueOfNode(session, view.node)}>
      <div className={styles.places}>
        {PLACES.map((place) => (
          <Fragment key={place}>
            {place !== 'memory' && (
              <p className={styles.arrow}>
                {isExplained && describeArrow(view, place, t)}
                <ArrowRight size="1.3em" className={styles.right} aria-hidden />
                <ArrowDown size="1.3em" className={styles.down} aria-hidden />
              </p>
            )}
            <PlaceCard view={view} place={place} />
          </Fragment>
        ))}
      </div>
      {sentences.length > 0 && (
        <p className={styles.note} data-harm={view.isDiskFull || !view.process || undefined}>
          {joinSentences(sentences)}
        </p>
      )}
    </div>
  );
}

function PlaceCard({ view, place }: { readonly view: DurabilityView; readonly place: DataPlace }) {
  const t = useT();
  const isOff = place === 'memory' ? view.process === null : place === 'cache' && !view.hasPower;
  return (
    <div className={styles.place} data-place={place} data-off={isOff || undefined}>
      <p>
        <strong>{t(`disk.place_${place}`)}</strong> {place !== 'disk' && t(`disk.owner_${place}`)}
      </p>
      <ul>
        {groupWrites(view, place, t).map(({ label, isHeld, status }) => (
          <li key={label} data-held={isHeld || undefined}>
            <span>{label}</span>{' '}
            {isHeld ? <Check size="1.1em" aria-label={status} /> : <span>{status}</span>}
          </li>
        ))}
      </ul>
    </div>
  );
}
