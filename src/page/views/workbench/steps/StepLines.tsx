import { useT } from '../../shared/language/useT.ts';
import { typeInTerminal } from '../../../store/terminal/openWorkbench.ts';
import { Button } from '../../../ui/Button.tsx';
import { useSession } from '../../../store/session/context.ts';
import styles from './Steps.module.css';

interface StepLinesProps {
  readonly text: string;
  readonly onRun?: (text: string) => void;
}

/** A step's shell lines, with a button that by default runs them at an idle prompt. */
export function StepLines({ text, onRun }: StepLinesProps) {
  const session = useSession();
  const t = useT();
  return (
    <div className={styles.lines}>
      <pre>{text}</pre>
      <Button onClick={() => (onRun ? onRun(text) : typeInTerminal(session, text))}>
        {t('steps.run')}
      </Button>
    </div>
  );
}
