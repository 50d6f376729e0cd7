import { Parts } from './Parts.tsx';
import { Meter } from './marks/Meter.tsx';
import type { PlacedNotes } from './placeNotes.ts';
import styles from './Picture.module.css';
import { styleOf } from './styleOf.ts';

/** Two lines hold this many times the text of one, because a word that does not fit leaves a gap. */
const TWO_LINES = 1.5;

/** The sentence about a key's slot, and the meter of a thin card. */
export function Notes({ slot, meter }: PlacedNotes) {
  return (
    <>
      {slot && (
        <p className={styles.note} style={styleOf(slot.box)} data-testid="slot-note">
          <Parts
            phrases={[slot.says]}
            width={slot.box.width * (slot.box.height > 2 ? TWO_LINES : 1)}
          />
        </p>
      )}
      {meter && (
        <div className={styles.note} style={styleOf(meter.box)}>
          <Meter meter={meter.model} width={meter.box.width} isOnCard={false} />
        </div>
      )}
    </>
  );
}
