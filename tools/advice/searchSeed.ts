/** Takes one step in one random situation, repairs the faults, restarts every node, and judges the result. */
import { DANGEROUS_STEPS, type DangerousStep } from '../../src/model/protocol/DangerousStep.ts';
import { definitions } from '../../src/text/i18n/dangers/english.ts';
import { randomSourceOf } from '../simulation/RandomSource.ts';
import { Attempt } from './Attempt.ts';
import { drawPriorities, drawSetup, injectFaults } from './drawSituation.ts';
import { isStopped, listOwners, listSentinels } from './readState.ts';
import { STEP_SEARCHES } from './steps/stepSearches.ts';
import { Testbed } from './Testbed.ts';

/** A seed draws situations until the precondition holds in one. */
const DRAWS_MAX = 100;
/** The runs without the step begin their repair after these times, because faults alone can end in several ways. */
const CONTROL_DELAYS_MS = [0, 700, 20_000];

export interface SeedVerdict {
  readonly seed: number;
  readonly step: DangerousStep;
  readonly problems: readonly string[];
  /** The words that the search has looked for in the text, and has not found. */
  readonly missingPhrases: readonly string[];
  readonly transcript: readonly string[];
}

interface Ending {
  readonly lostKeys: readonly string[];
  /** A sentence for each shard that had no master or several. */
  readonly wrongShards: readonly string[];
}

function stepOfSeed(seed: number): DangerousStep {
  return DANGEROUS_STEPS[seed % DANGEROUS_STEPS.length] as DangerousStep;
}

/** @param text the wording that the operator follows */
export function searchSeed(
  seed: number,
  step = stepOfSeed(seed),
  text = definitions[step],
): SeedVerdict {
  const missing = new Set<string>();
  const { builtOn } = STEP_SEARCHES[step];
  const whole = builtOn === undefined ? text : `${text} ${definitions[builtOn]}`;
  const says = (phrase: string): boolean => whole.includes(phrase) || !missing.add(phrase);
  for (let draw = 0; draw < DRAWS_MAX; draw++) {
    const build = (): ReturnType<typeof drawAttempt> => drawAttempt(seed, draw, step, says);
    const { attempt, perform } = build();
    if (perform === null) continue;
    attempt.bed.note('The step begins.');
    perform();
    attempt.bed.note('The step has ended.');
    const ending = playOut(attempt, seed);
    const problems = judge(attempt, ending, () =>
      CONTROL_DELAYS_MS.map((delayMs) => {
        const control = build().attempt;
        control.bed.wait(delayMs);
        return playOut(control, seed);
      }),
    );
    const transcript = [JSON.stringify(attempt.bed.setup), ...attempt.bed.transcript];
    return { seed, step, problems, missingPhrases: [...missing], transcript };
  }
  const problems = [`the precondition held in none of ${DRAWS_MAX} situations`];
  return { seed, step, problems, missingPhrases: [...missing], transcript: [] };
}

function drawAttempt(
  seed: number,
  draw: number,
  step: DangerousStep,
  says: (phrase: string) => boolean,
): { readonly attempt: Attempt; readonly perform: (() => unknown) | null } {
  const { modes, emptyNodes = 0, prepare, plan } = STEP_SEARCHES[step];
  const random = randomSourceOf({ seed }, `${step} ${draw}`);
  const setup = { ...drawSetup(random, modes), empty: emptyNodes };
  const attempt = new Attempt(new Testbed(setup), random, says);
  drawPriorities(attempt);
  injectFaults(attempt, 2);
  prepare?.(attempt);
  attempt.pause(15_000);
  injectFaults(attempt, 2);
  return { attempt, perform: plan(attempt) };
}

/** Waits, heals, starts the stopped nodes, and restarts all nodes one at a time. */
function playOut(attempt: Attempt, seed: number): Ending {
  const { bed, data, retired } = attempt;
  attempt.random = randomSourceOf({ seed }, 'repair');
  const nodes = bed.nodes.map(({ index }) => index).filter((node) => !retired.has(node));
  const listWrongShards = (when: string): readonly string[] =>
    data.slots.flatMap((slot) => {
      const { length } = listOwners(bed, slot);
      return length === 1 ? [] : `slot ${slot} has ${length} masters ${when}`;
    });
  bed.wait(attempt.pick([3_000, 12_000]) ?? 0);
  bed.give({ type: 'link.heal', fault: 'all' });
  for (const node of nodes) bed.give({ type: 'node.resume', node });
  bed.wait(12_000);
  for (const node of attempt.shuffle(nodes)) {
    if (!isStopped(bed, node)) continue;
    attempt.start(node);
    bed.wait(2_000);
  }
  bed.settle();
  const afterRepair = listWrongShards('after the repair');
  for (const node of attempt.shuffle(nodes)) {
    const isSentinel = listSentinels(bed).includes(node);
    bed.ask(node, isSentinel ? 'SHUTDOWN' : 'SHUTDOWN SAVE');
    bed.until(() => isStopped(bed, node), 15_000, 50);
    attempt.start(node);
    bed.settle();
  }
  const wrongShards = [...afterRepair, ...listWrongShards('after the restarts')];
  return { lostKeys: data.listLost(), wrongShards };
}

/** A harm counts if the step promised to prevent it, or if the same faults without the step never cause it. */
function judge(
  { mayLose, mustKeep, isRepair }: Attempt,
  { lostKeys, wrongShards }: Ending,
  playControls: () => readonly Ending[],
): readonly string[] {
  const unannounced = lostKeys.filter((key) => mustKeep.has(key) || !mayLose.has(key));
  if (unannounced.length + wrongShards.length === 0) return [];
  const controls = playControls();
  const lost = unannounced.filter(
    (key) => mustKeep.has(key) || controls.every((control) => !control.lostKeys.includes(key)),
  );
  const isShardCharged = isRepair || controls.every((control) => control.wrongShards.length === 0);
  return [
    ...(lost.length > 0 ? [`${lost.length} keys are lost, such as ${lost[0]}`] : []),
    ...(isShardCharged ? wrongShards : []),
  ];
}
