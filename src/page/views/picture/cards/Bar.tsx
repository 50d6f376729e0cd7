import type { ReactNode } from 'react';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { typeAt } from '../../../store/console/submitConsoleLine.ts';
import { SlotBar } from '../bar/SlotBar.tsx';
import styles from './Bar.module.css';
import type { MasterBar, SlotsBar } from './CardsModel.ts';
import { say } from './Phrase.ts';
import { PROMOTE } from './readBar.ts';
import { useFit } from './useFit.ts';
import { useSession } from '../../../store/session/context.ts';

interface BarProps<Kind = SlotsBar | MasterBar> {
  readonly bar: Kind;
  readonly names: readonly string[];
  readonly width: number;
  readonly canAct: boolean;
  /** A slot to mark. */
  readonly pin?: number | null;
  readonly children?: ReactNode;
}

/** Slot ownership as one proportional bar. Outside Cluster, it says how the master is chosen. */
export function Bar({ bar, children, ...rest }: BarProps) {
  const label = useFit().t(bar.kind === 'slots' ? 'cards.slots' : 'cards.currentMaster');
  return (
    <section
      className={styles.bar}
      data-testid="slot-ownership"
      // Compare has two bars, which must not be landmarks with the same name.
      aria-label={rest.canAct ? label : undefined}
    >
      {bar.kind === 'slots' ? <SlotBar bar={bar} {...rest} /> : <Master bar={bar} {...rest} />}
      {children}
    </section>
  );
}

function Master({ bar: { verdict, successor }, names, width, canAct }: BarProps<MasterBar>) {
  const session = useSession();
  const promote = say('cards.promote', 'strong', { name: names[successor], command: PROMOTE });
  const isOffered = offers(useAllows(), PROMOTE) && canAct && successor >= 0;
  const texts = useFit().all(isOffered ? [promote, verdict] : [verdict], width - 2, 1);
  return (
    <p className={styles.master}>
      <span data-tone={verdict.tone}>{texts.at(-1)} </span>
      {isOffered && (
        <button type="button" onClick={() => void typeAt(session, successor, PROMOTE)}>
          {texts[0]}
        </button>
      )}
    </p>
  );
}
