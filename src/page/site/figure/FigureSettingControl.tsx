import type { ReactNode } from 'react';
import type { FigureSetting } from '../../../model/formats/figures/Figure.ts';
import type { SiteLanguage } from '../words.ts';

/** A setting with more values than this is a slider. */
const RADIOS_MAX = 3;

interface SettingProps {
  readonly name: string;
  readonly setting: FigureSetting;
  readonly value: number;
  readonly language: SiteLanguage;
  readonly choose: ((value: number) => void) | null;
}

export function FigureSettingControl({
  name,
  setting,
  value,
  language,
  choose,
}: SettingProps): ReactNode {
  const label = setting.label[language];
  const values = setting.values.map((one) => one[language]);
  if (values.length > RADIOS_MAX)
    return (
      <label className="setting">
        <span>{label}</span>
        <input
          type="range"
          max={values.length - 1}
          value={value}
          aria-valuetext={values[value]}
          disabled={!choose}
          onChange={({ target }) => choose?.(target.valueAsNumber)}
        />
        <b aria-hidden>{values[value]}</b>
      </label>
    );
  return (
    <fieldset className="setting" aria-label={label} disabled={!choose}>
      <span aria-hidden>{label}</span>
      <div>
        {values.map((text, at) => (
          <label key={text}>
            <input type="radio" name={name} checked={at === value} onChange={() => choose?.(at)} />
            {text}
          </label>
        ))}
      </div>
    </fieldset>
  );
}
