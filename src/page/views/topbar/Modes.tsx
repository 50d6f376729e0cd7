import styles from './TopBar.module.css';
import { useT } from '../shared/language/useT.ts';
import { MODES } from '../../../model/protocol/deployment.ts';
import { chooseMode, currentMode } from '../../store/modes.ts';
import { Button } from '../../ui/Button.tsx';
import { scenarioTitle } from '../shared/labels/scenarioTitle.ts';
import { useRun, useWorkspace } from '../../store/session/context.ts';

/** The three modes. A live simulation cannot be replaced, so its name is shown instead. */
export function ModeButtons() {
  const workspace = useWorkspace();

  const t = useT();
  const current = useRun(currentMode);
  const name = scenarioTitle(useRun((run) => run.setup?.scenario ?? ''));
  if (useRun((run) => run.isLive))
    return (
      <Button look="quiet" whyNot={t('live.noOpen')}>
        {t('live.name')}
      </Button>
    );
  return (
    <fieldset className={styles.modes} aria-label={t('topbar.mode')}>
      {MODES.map((mode) => (
        <button
          key={mode}
          type="button"
          className={styles.mode}
          aria-pressed={mode === current}
          title={mode === current ? name : t('topbar.modeWhy')}
          onClick={() => void chooseMode(workspace, mode)}
        >
          <span data-name={t(`topbar.mode_${mode}`)}>{t(`topbar.mode_${mode}`)}</span>
        </button>
      ))}
      <span className="visually-hidden" data-testid="run-name">
        {name}
      </span>
    </fieldset>
  );
}
