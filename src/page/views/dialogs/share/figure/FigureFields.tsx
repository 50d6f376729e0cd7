/** The fields that the figures of runs and of lessons share. */
import { useEffect, useId, useState, type ReactNode } from 'react';
import { useLocalized } from '../../../shared/labels/useLocalized.ts';
import { useT } from '../../../shared/language/useT.ts';
import type { LocalizedText } from '../../../../../model/protocol/LocalizedText.ts';
import { FIGURE_WORDS } from './figureWords.ts';

/** Each new title reloads the preview, so the title is applied after this pause in typing. */
const TYPING_MS = 500;

interface TitleFieldProps {
  readonly suggested: LocalizedText;
  /** Receives null if the field is empty. */
  readonly onChange: (title: LocalizedText | null) => void;
}

export function TitleField({ suggested, onChange }: TitleFieldProps): ReactNode {
  const t = useT();
  const localized = useLocalized();
  const id = useId();
  const [typed, setTyped] = useState<string | null>(null);
  const [applied, setApplied] = useState<string | null>(null);
  const apply = (): void => {
    if (typed === null || typed === applied) return;
    setApplied(typed);
    onChange(typed.trim() === '' ? null : { en: typed.trim(), zh: typed.trim() });
  };
  useEffect(() => {
    const timer = setTimeout(apply, TYPING_MS);
    return () => clearTimeout(timer);
  });
  return (
    <div className="figure-field">
      <label htmlFor={id}>{t('share.name')}</label>
      <input
        id={id}
        maxLength={200}
        placeholder={localized(suggested)}
        value={typed ?? localized(suggested)}
        onChange={({ target }) => setTyped(target.value)}
        onBlur={apply}
      />
    </div>
  );
}

interface SelectFieldProps<Value> {
  readonly label: LocalizedText;
  readonly options: readonly Value[];
  readonly value: Value;
  readonly nameOf: (option: Value) => string;
  readonly onChange: (option: Value) => void;
}

/** A field with only one option is not shown. */
export function SelectField<Value>(props: SelectFieldProps<Value>): ReactNode {
  const { label, options, value, nameOf, onChange } = props;
  const localized = useLocalized();
  const id = useId();
  if (options.length < 2) return null;
  return (
    <div className="figure-field">
      <label htmlFor={id}>{localized(label)}</label>
      <select
        id={id}
        value={options.indexOf(value)}
        onChange={({ target }) => onChange(options[Number(target.value)] as Value)}
      >
        {options.map((option, at) => (
          // oxlint-disable-next-line react/no-array-index-key -- two options can have the same name
          <option key={at} value={at}>
            {nameOf(option)}
          </option>
        ))}
      </select>
    </div>
  );
}

export interface PartToggle {
  readonly label: LocalizedText;
  readonly isShown: boolean;
  readonly toggle: () => void;
}

export function PartsField({ parts }: { readonly parts: readonly PartToggle[] }): ReactNode {
  const localized = useLocalized();
  return (
    <fieldset className="figure-parts" aria-label={localized(FIGURE_WORDS.parts)}>
      {parts.map(({ label, isShown, toggle }) => (
        <button
          key={label.en}
          type="button"
          className="ui-chip"
          aria-pressed={isShown}
          onClick={toggle}
        >
          {localized(label)}
        </button>
      ))}
    </fieldset>
  );
}
