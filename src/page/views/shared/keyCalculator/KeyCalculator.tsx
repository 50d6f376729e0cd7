import { ArrowRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { keySlot } from '../../../../model/base/keySlot.ts';
import { useT } from '../language/useT.ts';
import { hueOfShard } from '../chart/hueOf.ts';
import { useSession } from '../../../store/session/context.ts';
import styles from './KeyCalculator.module.css';

export const EXAMPLE_KEY = 'user:1';
const KEY_CHARS_MAX = 4_096;

export interface KeyOwner {
  readonly name: string;
  readonly originalShard: number;
}

interface KeyCalculatorProps {
  /** Null while a slot is selected instead of a key. */
  readonly text: string | null;
  readonly slot: number;
  /** Null if the slot is unassigned. */
  readonly owner: KeyOwner | null;
  readonly onChange: (text: string) => void;
}

/** Shows the steps from a key to its owner. */
export function KeyCalculator({ text, slot, owner, onChange }: KeyCalculatorProps) {
  const session = useSession();
  const t = useT();
  const { crc, hashed, hasTag } = keySlot(text ?? '');
  return (
    <div className={styles.calculator}>
      <input
        className={styles.input}
        value={text ?? ''}
        maxLength={KEY_CHARS_MAX}
        placeholder={t('keyCalculator.keyHint')}
        aria-label={t('keyCalculator.key')}
        spellCheck={false}
        autoComplete="off"
        autoCapitalize="off"
        onChange={(event) => onChange(event.target.value)}
      />
      <output className={styles.steps}>
        {text !== null && (
          <>
            <Step label={t(hasTag ? 'keyCalculator.hashedTag' : 'keyCalculator.hashedAll')}>
              {hashed || '""'}
            </Step>
            <Step label="CRC16">{crc}</Step>
          </>
        )}
        <Step label={t(text === null ? 'keyCalculator.selected' : 'keyCalculator.modulo')}>
          {t('keyCalculator.slot', { slot })}
        </Step>
        <Step label={t('keyCalculator.owner')}>
          <span className={styles.owner} style={hueOfShard(session, owner?.originalShard ?? -1)}>
            {owner?.name ?? t('keyCalculator.noOwner')}
          </span>
        </Step>
      </output>
    </div>
  );
}

function Step({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <span className={styles.step}>
      <ArrowRight size="1.2em" aria-hidden />
      <span>{label}</span> <b>{children}</b>
    </span>
  );
}
