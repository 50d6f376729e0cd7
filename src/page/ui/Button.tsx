import type { ButtonHTMLAttributes, Ref } from 'react';
import styles from './Button.module.css';

interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  /** `strong` is a screen's main button. `danger` is only for an action that loses data or work. */
  readonly look?: 'plain' | 'strong' | 'danger' | 'quiet';
  /**
   * Why the button is disabled. The reason is shown as its title, and the button is greyed out but
   * stays focusable.
   */
  readonly whyNot?: string | null;
  readonly ref?: Ref<HTMLButtonElement>;
}

/**
 * A button, labelled with a verb. A disabled button stays focusable and explains why it is
 * disabled.
 */
export function Button({ look = 'plain', whyNot, className, onClick, ...rest }: ButtonProps) {
  return (
    <button
      type="button"
      {...rest}
      title={whyNot ?? rest.title}
      aria-disabled={whyNot ? true : rest['aria-disabled']}
      className={[styles.button, styles[look], className].filter(Boolean).join(' ')}
      onClick={whyNot ? undefined : onClick}
    />
  );
}
