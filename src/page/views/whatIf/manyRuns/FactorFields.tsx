import { useMemo, useState } from 'react';
import {
  listOfferedFactors,
  withFactorAt,
  withOfferedFactor,
} from '../../../../analysis/runs/experiments/factors/offeredFactors.ts';
import { factorsOf } from '../../../../model/formats/questions/factors.ts';
import type { Factor } from '../../../../model/formats/questions/Question.ts';
import { describeFactor } from '../../../../text/sentences/manyRuns/describeFactors.ts';
import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { useT } from '../../shared/language/useT.ts';
import { FactorValues, TypedFactor } from './FactorValues.tsx';
import { Select, type FieldsProps } from './fields.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Runs.module.css';

/** No setting has this name, because a semicolon separates settings. */
const TYPED = ';';

/** Chooses one or two settings to vary, and their values. */
export function FactorFields({ question }: FieldsProps) {
  const offered = useMemo(() => listOfferedFactors(question), [question]);
  const places = factorsOf(question).length === 0 ? [0] : [0, 1];
  return places.map((place) => <FactorField key={place} {...{ question, offered, place }} />);
}

interface FactorFieldProps extends FieldsProps {
  readonly offered: readonly Factor[];
  readonly place: number;
}

function FactorField({ question, offered, place }: FactorFieldProps) {
  const workspace = useWorkspace();
  const t = useT();
  const [isTyping, setTyping] = useState(false);
  const factors = factorsOf(question);
  const factor = factors[place];
  const settings = new Set([...offered, ...factors].map(({ setting }) => setting));
  if (place > 0) settings.delete(factors[0]?.setting ?? '');
  const label = t(place === 0 ? 'runs.vary' : 'runs.varyToo');
  const choose = (setting: string): void => {
    setTyping(setting === TYPED);
    if (setting === TYPED || setting === (factor?.setting ?? '')) return;
    editQuestion(
      workspace,
      setting === ''
        ? withFactorAt(question, place, null)
        : withOfferedFactor(question, place, setting),
    );
  };
  return (
    <fieldset className={styles.editor} aria-label={label}>
      <Select label={label} value={isTyping ? TYPED : (factor?.setting ?? '')} onChange={choose}>
        {place > 0 && <option value="">{t('runs.noFactor')}</option>}
        {factors.length === 0 && <option value="">{t('runs.chooseSetting')}</option>}
        {[...settings].map((setting) => (
          <option key={setting} value={setting}>
            {describeFactor(t, setting)}
          </option>
        ))}
        <option value={TYPED}>{t('runs.otherSetting')}</option>
      </Select>
      {isTyping && <TypedFactor {...{ question, place }} onDone={() => setTyping(false)} />}
      {!isTyping && factor && (
        <FactorValues
          key={factor.setting}
          {...{ question, place, factor }}
          typical={offered.find(({ setting }) => setting === factor.setting)?.values ?? []}
        />
      )}
    </fieldset>
  );
}
