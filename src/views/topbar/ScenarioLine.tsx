import { useT } from '../../i18n/useT.ts';
import { openRun } from '../../store/actions.ts';
import { useRun } from '../../store/run.ts';
import { useSettings } from '../../store/settings.ts';
import { Button } from '../../ui/Button.tsx';
import type { OfferedGroup, OfferedScenario } from './Offered.ts';
import { scenarioOf } from '../scenarioTitle.ts';
import styles from './ScenarioLine.module.css';

/** Describes the open scenario, with a selector for the setting that determines its outcome. */
export function ScenarioLine({ groups }: { readonly groups: readonly OfferedGroup[] }) {
  const t = useT();
  const run = useRun(({ setup, isLive }) => (isLive ? '' : (setup?.scenario ?? '')));
  const language = useSettings((settings) => (settings.language === 'en' ? 'en' : 'zh'));
  const scenario = groups
    .flatMap(({ scenarios }) => scenarios)
    .find(({ name }) => name === scenarioOf(run));
  if (scenario?.about === undefined) return null;
  return (
    <section className={styles.line} aria-label={t('topbar.scenario')}>
      <p className={styles.about}>{scenario.about[language]}</p>
      <Switch scenario={scenario} run={run} language={language} />
    </section>
  );
}

interface SwitchProps {
  readonly scenario: OfferedScenario;
  /** The name of the scenario variant that is currently open. */
  readonly run: string;
  readonly language: 'en' | 'zh';
}

/**
 * The selector for a scenario's variants. Each variant is a separate run, so selecting one starts
 * from the beginning.
 */
function Switch({ scenario: { setting, choices }, run, language }: SwitchProps) {
  const name = setting?.[language] ?? '';
  return (
    <fieldset className={styles.switch}>
      <legend className={styles.setting}>{name}</legend>
      {choices.map(({ label, setup, inputs }) => (
        <Button
          key={setup.scenario}
          className={styles.choice}
          aria-pressed={setup.scenario === run}
          onClick={() => void openRun(setup, inputs)}
        >
          {label?.[language]}
        </Button>
      ))}
    </fieldset>
  );
}
