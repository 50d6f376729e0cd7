/** Describes the scenarios for Learn and the search. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { TOPICS } from '../../../content/lessons/topics.ts';
import type { ScenarioPreview } from '../../../model/protocol/RunPreview.ts';
import { openRunFile } from '../../files/sharedRuns.ts';
import { expandSetup } from '../../../model/formats/setup/expandSetup.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { DEFAULT_SETUP } from '../../../model/formats/setup/defaultSetup.ts';
import { BUILT_IN_SCENARIOS } from '../../../content/scenarios/builtInScenarios.ts';
import previewLines from '../../../content/scenarios/previews.jsonl?raw';
import type { ScenarioChoice, Scenario } from '../../../content/scenarios/Scenario.ts';
import { SANDBOXES } from '../../../content/scenarios/scenarios.ts';
import { TAUGHT_BY } from '../../../content/scenarios/taughtBy.ts';
import { requestOrNotify } from '../../store/actions.ts';
import { openScenario, serverForNewRun } from '../../store/chosenServer.ts';
import { notify } from '../../store/notices.ts';
import { scenarioTitle } from '../../views/shared/labels/scenarioTitle.ts';
import type { BuiltInRun } from '../../views/learn/topics/BuiltInRun.ts';
import { OWN_RUNS, type OwnRun } from './ownRuns.ts';
import { openLab } from '../../store/openLab.ts';
import type { RunSession, Workspace } from '../../store/session/session.ts';

const PREVIEWS = previewLines
  .split('\n')
  .filter((line) => line.trim() !== '')
  .map((line) => JSON.parse(line) as ScenarioPreview);

/** Returns the listed runs in the order of Learn, with their titles in the current language. */
export function builtInRuns(workspace: Workspace): readonly BuiltInRun[] {
  const offerAll = (names: readonly string[], home: string): readonly BuiltInRun[] =>
    names
      .flatMap((name) => BUILT_IN_SCENARIOS.filter((one) => one.name === name))
      .flatMap((scenario) => offerScenario(workspace, scenario, home) ?? []);
  return [
    ...OWN_RUNS.map((own) => offerOwn(workspace, own)),
    ...TOPICS.flatMap(({ name, scenarios }) => offerAll(scenarios, name)),
    ...offerAll(
      SANDBOXES.map(({ scenario }) => scenario),
      'new',
    ),
    offerLab(workspace),
  ];
}

function offerScenario(
  workspace: Workspace,
  { name, about, setting, choices, pausesAtUs }: Scenario,
  home: string,
): BuiltInRun | null {
  const [first] = choices;
  if (first === undefined) return null;
  return {
    name,
    title: scenarioTitle(name),
    home,
    about,
    lesson: Object.keys(TAUGHT_BY).find((lesson) => TAUGHT_BY[lesson]?.includes(name)),
    preview: PREVIEWS.find((preview) => preview.name === name) ?? null,
    nodes: ('topology' in first.setup ? expandSetup(first.setup) : first.setup).processes,
    inputs: first.inputs,
    runs: [setting, ...choices.map(ownWordsOf)],
    open: async () => {
      const server = home === 'new' ? serverForNewRun() : undefined;
      if ((await openScenario(workspace, first.setup, first.inputs, server)) && pausesAtUs)
        await playUntil(workspace.session, pausesAtUs);
    },
  };
}

async function playUntil(session: RunSession, untilUs: number): Promise<void> {
  const seconds = (untilUs - session.state.transport.nowUs) / SECOND_US;
  await requestOrNotify(session, 'transport.glide', { legs: [{ untilUs, seconds }], stops: true });
}

function offerLab(workspace: Workspace): BuiltInRun {
  return {
    name: 'lab',
    title: scenarioTitle('lab'),
    home: 'new',
    about: undefined,
    preview: null,
    nodes: [],
    runs: ['terminal shell tutorial 终端 教程'],
    open: () => openLab(workspace),
  };
}

function offerOwn(workspace: Workspace, { load, ...card }: OwnRun): BuiltInRun {
  const open = (): Promise<void> =>
    load().then(
      ({ text }) => openRunFile(workspace, new File([text], card.title)),
      () => notify('problem', 'bad', { text: card.title }),
    );
  return {
    ...card,
    home: 'own',
    about: undefined,
    runs: [],
    open,
  };
}

/**
 * Whether a run does not need to be saved, because it is empty, a built-in scenario or a lesson's
 * unmodified setup.
 */
export function isBuiltInRun({ scenario, seed, processes }: RunSetup, inputCount: number): boolean {
  if (processes.length === 0 || scenario.startsWith('lesson-')) return inputCount === 0;
  return BUILT_IN_SCENARIOS.flatMap(({ choices }) => choices).some(
    ({ setup, inputs }) =>
      setup.scenario === scenario &&
      (inputCount === 0 || (setup.seed === seed && inputs.length === inputCount)),
  );
}

/**
 * Returns the data that the scenario search matches against for one scenario variant. Settings that
 * all runs share are left out.
 */
function ownWordsOf({ label, setup, inputs }: ScenarioChoice): unknown {
  const own = Object.entries(setup.config).filter(
    ([name, value]) => DEFAULT_SETUP.config[name] !== value,
  );
  const typed = inputs.map(({ input }) => ('argv' in input ? input.argv : input.type));
  return [label, own, typed];
}
