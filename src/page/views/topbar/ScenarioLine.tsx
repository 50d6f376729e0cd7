import { useT } from '../shared/language/useT.ts';
import { BUILT_IN_SCENARIOS } from '../../../content/scenarios/builtInScenarios.ts';
import { useLayout } from '../../store/layout.ts';
import { openLearn } from '../../store/learn.ts';
import { Button } from '../../ui/Button.tsx';
import { BackButton } from '../shared/controls/BackButton.tsx';
import { scenarioOf, scenarioTitle } from '../shared/labels/scenarioTitle.ts';
import { useLanguage } from '../shared/labels/useLocalized.ts';
import { useIsPresenting } from '../shared/runData/useIsPresenting.ts';
import styles from './ScenarioLine.module.css';
import { openScenario, serverOfRun } from '../../store/chosenServer.ts';
import { DEFAULT_SERVER, SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import { useRun, useWorkspace } from '../../store/session/context.ts';

/**
 * Describes the open scenario, with a selector for the setting that determines its outcome. Each
 * variant is a separate run, so selecting one starts from the beginning.
 */
export function ScenarioLine() {
  const workspace = useWorkspace();
  const t = useT();
  const run = useRun(({ setup, isLive }) => (isLive ? '' : (setup?.scenario ?? '')));
  const language = useLanguage();
  const server = useRun(serverOfRun);
  const isPresenting = useIsPresenting();
  const fromLearn = useLayout((layout) => layout.fromLearn);
  const scenario = BUILT_IN_SCENARIOS.find(({ name }) => name === scenarioOf(run));
  const hasBack = !isPresenting && fromLearn?.name === scenarioOf(run);
  if (scenario === undefined || (scenario.about === undefined && !hasBack)) return null;
  const { about, setting, choices } = scenario;
  // The descriptions were checked on Redis 7.0, except in scenarios that compare servers.
  const isChecked = server === DEFAULT_SERVER || choices.some(({ setup }) => setup.server);
  return (
    <section className={styles.line} aria-label={t('topbar.scenario')}>
      <p className={styles.about}>
        <b>{scenarioTitle(run)}</b>
        {about && ` · ${about[language]}`}
        {about && !isChecked && ` ${t('topbar.aboutDefault', { server: SERVER_LABELS[server] })}`}
      </p>
      {about && (
        <fieldset className={styles.switch}>
          <legend className={styles.setting}>{setting?.[language]}</legend>
          {choices.map(({ label, setup, inputs }) => (
            <Button
              key={setup.scenario}
              className={styles.choice}
              aria-pressed={setup.scenario === run}
              onClick={() => void openScenario(workspace, setup, inputs, server)}
            >
              {label?.[language]}
            </Button>
          ))}
        </fieldset>
      )}
      {hasBack && <BackButton onClick={() => openLearn(fromLearn.home)} />}
    </section>
  );
}
