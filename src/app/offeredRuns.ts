/** The scenarios as the start sheet shows them, with one card for each. */
import type { RunPicture } from '../protocol/Miniature.ts';
import { openRunFile } from '../files/sharedRuns.ts';
import { hasSlots, isSentinel } from '../protocol/deployment.ts';
import { expandSetup } from '../formats/setup/expandSetup.ts';
import type { RunSetup } from '../protocol/RunSetup.ts';
import { DEFAULT_SETUP } from '../scenarios/defaultSetup.ts';
import { OFFERED } from '../scenarios/offered.ts';
import pictureLines from '../scenarios/pictures.jsonl?raw';
import type { Choice } from '../scenarios/Scenario.ts';
import { openRun } from '../store/actions.ts';
import { notify } from '../store/notices.ts';
import { sayScenario } from '../views/sayScenario.ts';
import type { OfferedRun, RunKind } from '../views/start/OfferedRun.ts';
import { OWN_RUNS, type OwnRun } from './ownRuns.ts';

const PICTURES = pictureLines
  .split('\n')
  .filter((line) => line.trim() !== '')
  .map((line) => JSON.parse(line) as RunPicture);

/** The first rows show a variety of scenarios. The rest follow in group order. */
const FIRST = [
  ['three', 'noReplicas', 'watched', 'ten'],
  ['masterDies', 'minority', 'noMajority', 'powerAndFsync'],
  ['restartsEmpty', 'majorityLost', 'newerData', 'shortFreeze'],
].flat();

/** Returns the scenarios with their titles in the current language. */
export function offeredRuns(): readonly OfferedRun[] {
  const all = OFFERED.flatMap(({ name: group, scenarios }) =>
    scenarios.flatMap(({ name, about, setting, choices }): OfferedRun[] => {
      const [first] = choices;
      if (first === undefined) return [];
      const setup = 'topology' in first.setup ? expandSetup(first.setup) : first.setup;
      return [
        {
          name,
          title: sayScenario(name),
          kind: group === 'toBreak' ? group : kindOf(setup),
          group,
          about,
          picture: PICTURES.find((picture) => picture.name === name) ?? null,
          nodes: setup.processes,
          runs: [setting, ...choices.map(ownWordsOf)],
          open: () => openRun(first.setup, first.inputs),
        },
      ];
    }),
  );
  const placeOf = ({ name, kind }: OfferedRun): number =>
    FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length + Number(kind === 'toBreak');
  return [...OWN_RUNS.map(offerOwn), ...all.toSorted((a, b) => placeOf(a) - placeOf(b))];
}

function offerOwn({ load, ...card }: OwnRun): OfferedRun {
  const open = (): Promise<void> =>
    load().then(
      ({ text }) => openRunFile(new File([text], card.title)),
      () => notify('problem', 'bad', { text: card.title }),
    );
  return { ...card, kind: 'course', group: '', about: undefined, runs: [], open };
}

/**
 * Whether a run does not need saving, because it is a built-in scenario or an untouched built-in
 * world.
 */
export function isOffered({ scenario, seed }: RunSetup, inputCount: number): boolean {
  if (scenario.startsWith('lesson-')) return inputCount === 0;
  return OFFERED.flatMap(({ scenarios }) => scenarios)
    .flatMap(({ choices }) => choices)
    .some(
      ({ setup, inputs }) =>
        setup.scenario === scenario &&
        (inputCount === 0 || (setup.seed === seed && inputs.length === inputCount)),
    );
}

function kindOf(setup: RunSetup): RunKind {
  if (hasSlots(setup)) return 'cluster';
  return setup.processes.some(isSentinel) ? 'sentinel' : 'replication';
}

/** Returns a scenario's search text, leaving out the settings that all runs share. */
function ownWordsOf({ label, setup, inputs }: Choice): unknown {
  const own = Object.entries(setup.config).filter(
    ([name, value]) => DEFAULT_SETUP.config[name] !== value,
  );
  const typed = inputs.map(({ input }) => ('argv' in input ? input.argv : input.type));
  return [label, own, typed];
}
