import styles from './Segmented.module.css';

interface SegmentedProps<Value> {
  readonly label: string;
  readonly options: readonly Value[];
  /** Null if none of the options applies. */
  readonly value: Value | null;
  readonly nameOf: (option: Value) => string;
  readonly onChange: (option: Value) => void;
}

/** A row of buttons, of which one is pressed. */
export function Segmented<Value extends string>(props: SegmentedProps<Value>) {
  const { label, options, value, nameOf, onChange } = props;
  return (
    <fieldset className={styles.segmented} aria-label={label}>
      {options.map((option) => (
        <button
          key={option}
          type="button"
          className={styles.segment}
          aria-pressed={option === value}
          onClick={() => option !== value && onChange(option)}
        >
          {nameOf(option)}
        </button>
      ))}
    </fieldset>
  );
}
