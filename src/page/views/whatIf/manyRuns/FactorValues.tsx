import { Plus, X } from 'lucide-react';
import { useRef, useState, type FormEvent } from 'react';
import {
  withFactorAt,
  withValue,
} from '../../../../analysis/runs/experiments/factors/offeredFactors.ts';
import { readChoices } from '../../../../analysis/runs/experiments/planRuns.ts';
import { FACTOR_VALUES_MAX, splitValues } from '../../../../model/formats/questions/factors.ts';
import { NAME_CHARS_MAX, type Factor } from '../../../../model/formats/questions/Question.ts';
import { describeLevel } from '../../../../text/sentences/manyRuns/describeFactors.ts';
import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { Button } from '../../../ui/Button.tsx';
import { useT } from '../../shared/language/useT.ts';
import { describeError } from './describeRun.ts';
import type { FieldsProps } from './fields.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Runs.module.css';

interface PlaceProps extends FieldsProps {
  /** 0 for the first factor, and 1 for the second. */
  readonly place: number;
}

interface FactorValuesProps extends PlaceProps {
  readonly factor: Factor;
  readonly typical: readonly string[];
}

/** Shows a factor's values as chips, each of which removes its value, and a control that adds more. */
export function FactorValues({ question, place, factor, typical }: FactorValuesProps) {
  const workspace = useWorkspace();
  const t = useT();
  const [isAdding, setAdding] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const { setting, values } = factor;
  const unused = typical.filter((one) => withValue(factor, one).values.length > values.length);
  const isFull = values.length >= FACTOR_VALUES_MAX;
  const change = (changed: Factor): void => {
    editQuestion(workspace, withFactorAt(question, place, changed));
    // The pressed chip is about to disappear.
    toggle.current?.focus();
  };
  return (
    <>
      <div className={styles.values}>
        {values.map((value, at) => (
          <button
            key={value}
            type="button"
            className={styles.value}
            aria-label={t('runs.remove', { name: describeLevel(t, setting, value) })}
            disabled={values.length === 1}
            onClick={() => change({ setting, values: values.toSpliced(at, 1) })}
          >
            {describeLevel(t, setting, value)}
            <X size={11} aria-hidden />
          </button>
        ))}
        <button
          ref={toggle}
          type="button"
          className={styles.value}
          aria-label={t('runs.addValue')}
          aria-expanded={isAdding}
          onClick={() => setAdding(!isAdding)}
        >
          <Plus size={14} aria-hidden />
        </button>
      </div>
      {isAdding && !isFull && unused.length > 0 && (
        <div className={styles.values}>
          {unused.map((value) => (
            <button
              key={value}
              type="button"
              className={`${styles.value} ${styles.unused}`}
              aria-label={t('runs.addNamedValue', { name: describeLevel(t, setting, value) })}
              onClick={() => change(withValue(factor, value))}
            >
              {describeLevel(t, setting, value)}
            </button>
          ))}
        </div>
      )}
      {isAdding && (
        <TypedFactor
          {...{ question, place, factor }}
          onDone={() => {
            setAdding(false);
            toggle.current?.focus();
          }}
        />
      )}
    </>
  );
}

interface TypedFactorProps extends PlaceProps {
  /** The factor that gets the values. Without it, the user also types a setting. */
  readonly factor?: Factor;
  readonly onDone: () => void;
}

const AS_CODE = { required: true, spellCheck: false, autoCapitalize: 'off', autoComplete: 'off' };

/** A form for values that the page does not offer. The question changes only if they are valid. */
export function TypedFactor({ question, place, factor, onDone }: TypedFactorProps) {
  const workspace = useWorkspace();
  const t = useT();
  const [problem, setProblem] = useState<string | null>(null);
  const onSubmit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const textOf = (name: string): string => (fields.get(name) as string).trim();
    const typed = splitValues(textOf('values'));
    if (typed === null) return setProblem(t('runs.ambiguousComma'));
    const changed = typed.reduce(withValue, factor ?? { setting: textOf('setting'), values: [] });
    const { length } = changed.values;
    const isTooLong = typed.some((value) => value.length > NAME_CHARS_MAX);
    if (length === 0 || length > FACTOR_VALUES_MAX || isTooLong)
      return setProblem(t('runs.valueLimits', { max: FACTOR_VALUES_MAX, chars: NAME_CHARS_MAX }));
    const edited = withFactorAt(question, place, changed);
    const read = readChoices(edited);
    if (!read.ok) return setProblem(describeError(read.error, edited));
    editQuestion(workspace, edited);
    onDone();
  };
  return (
    <form className={styles.editor} onSubmit={onSubmit}>
      {factor === undefined && (
        <label className={styles.above}>
          {t('runs.typedSetting')}
          <input {...AS_CODE} name="setting" maxLength={NAME_CHARS_MAX} placeholder="hz" />
        </label>
      )}
      <div className={styles.typedValues}>
        <label className={styles.above}>
          {t('runs.typedValues')}
          <input
            {...AS_CODE}
            ref={factor && focusField}
            name="values"
            placeholder={factor ? undefined : '1, 10, 100'}
            aria-invalid={problem !== null}
            onChange={() => setProblem(null)}
          />
        </label>
        <Button type="submit">{t('runs.add')}</Button>
      </div>
      {problem !== null && (
        <p role="alert" className={styles.wrong}>
          {problem}
        </p>
      )}
    </form>
  );
}

function focusField(field: HTMLInputElement | null): void {
  field?.focus();
}
