import { useId, useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { SettingValue, SettingView } from '../../../../model/protocol/SettingsView.ts';
import { formatNames } from '../../../../text/sentences/headline/formatNames.ts';
import { setOnAllNodes } from '../../../store/actions.ts';
import { Button } from '../../../ui/Button.tsx';
import { tradeOffOf } from '../../shared/labels/mainSettings.ts';
import { useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';
import styles from './Settings.module.css';

/** One setting. A choice applies at once, and typed text applies with Enter or the Apply button. */
export function SettingRow({ setting }: { readonly setting: SettingView }) {
  const session = useSession();
  const t = useT();
  const id = useId();
  const { name, values, choices, hasNoEffect } = setting;
  const [draft, setDraft] = useState<string | null>(null);
  const [error, setError] = useState<string | null>(null);
  const note = hasNoEffect ? 'settings.noEffect' : tradeOffOf(name);
  const apply = async (value: string): Promise<void> => {
    const refusal = await setOnAllNodes(session, name, value.trim());
    setError(refusal);
    if (refusal === null) setDraft(null);
  };
  const field = {
    id,
    value: draft ?? values[0]?.value ?? '',
    'aria-describedby': note && `${id}-note`,
    'data-long': values[0]?.value.includes(' ') || undefined,
    'aria-invalid': error !== null,
  };
  return (
    <form
      className={styles.row}
      onSubmit={(event) => {
        event.preventDefault();
        if (draft !== null) void apply(draft);
      }}
    >
      <div className={styles.line}>
        <label htmlFor={id}>{name}</label>
        {choices ? (
          <select {...field} onChange={(event) => void apply(event.target.value)}>
            {choices.map((choice) => (
              <option key={choice}>{choice}</option>
            ))}
          </select>
        ) : (
          <input {...field} {...VERBATIM} onChange={(event) => setDraft(event.target.value)} />
        )}
        {draft !== null && <Button type="submit">{t('settings.apply')}</Button>}
      </div>
      {error !== null && (
        <p role="alert" ref={reveal}>
          {error}
        </p>
      )}
      {note && (
        <p id={`${id}-note`} className={styles.note}>
          {t(note)}
        </p>
      )}
      {values.length > 1 && <Differences values={values} onChoose={(value) => void apply(value)} />}
    </form>
  );
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

const VERBATIM = { autoComplete: 'off', autoCapitalize: 'off', spellCheck: false } as const;

interface DifferencesProps {
  readonly values: readonly SettingValue[];
  readonly onChoose: (value: string) => void;
}

function Differences({ values, onChoose }: DifferencesProps) {
  const session = useSession();
  const t = useT();
  return (
    <div className={styles.differences}>
      <p>{t('settings.differs')}</p>
      {values.map(({ value, nodes }) => (
        <div key={value} className={styles.line}>
          <span>
            {t('settings.valueOn', {
              value: value || '""',
              nodes: formatNames(nodes, namesOf(session), t),
            })}
          </span>
          <Button onClick={() => onChoose(value)}>{t('settings.useEverywhere')}</Button>
        </div>
      ))}
    </div>
  );
}
