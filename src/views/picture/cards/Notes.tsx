import { Parts } from './Bands.tsx';
import { Meter } from './marks/Meter.tsx';
import type { PlacedNotes } from './placeNotes.ts';
import styles from './Picture.module.css';
import { styleOf } from './styleOf.ts';

/** The texts beside the clients: the slot of a key, and a meter that has no room on its card. */
export function Notes({ slot, meter }: PlacedNotes) {
  return (
    <>
      {slot && (
        <p className={styles.note} style={styleOf(slot.box)} data-testid="key-slot">
          <Parts phrases={[slot.says]} width={slot.box.width} />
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
