/** The words about faults, by the key of their row: every language but English, which the rows speak, has a table. */
import type { EventWords, OfferWords } from '../../protocol/faults/FaultRow.ts';
import type { ActionOf, FaultType } from '../../protocol/faults/faults.table.ts';

export type FaultWords = {
  readonly [Type in FaultType]: EventWords & {
    readonly offers: { readonly [Action in ActionOf<Type>]: OfferWords };
  };
};
