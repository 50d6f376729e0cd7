import { BUILT_IN_SCENARIOS } from '../../../content/scenarios/builtInScenarios.ts';
import { layoutStore } from '../../store/layout.ts';
import type { Workspace } from '../../store/session/session.ts';

/** Tells the picture whether the open scenario is about its keys. The scenarios load after the picture. */
export function followScenario(workspace: Workspace): () => void {
  const update = (): void => {
    const name = workspace.session.state.setup?.scenario;
    const showsScenarioKeys = BUILT_IN_SCENARIOS.some(
      ({ showsKeys, choices }) => showsKeys && choices.some(({ setup }) => setup.scenario === name),
    );
    layoutStore.setState({ showsScenarioKeys });
  };
  update();
  return workspace.subscribe(({ setup }, previous) => setup !== previous.setup && update());
}
