import type { LocalizedText } from '../../../../model/protocol/LocalizedText.ts';
import { useT } from '../../shared/language/useT.ts';
import { showDesign } from '../../../store/challenge/playChallenge.ts';
import { Button } from '../../../ui/Button.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Design.module.css';

/** Says which goal's worst run the picture shows, and leads back to the design. */
export function TestRunBar({ goal }: { readonly goal: LocalizedText }) {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  return (
    <div className={styles.testRun} data-testid="test-run">
      <p>
        {t('design.worstRun')} <b>{localize(goal)}</b>
      </p>
      <Button onClick={() => void showDesign(workspace)}>{t('design.back')}</Button>
    </div>
  );
}
