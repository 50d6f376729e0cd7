/** Halts a random run here and there, and holds what the page would say against the world. */
import { drawMoments, haltSwarm } from '../simulation/haltSwarm.ts';
import { withPasswords, withSlowNetwork } from '../simulation/drawFaults.ts';
import { drawOperated } from '../simulation/drawOperated.ts';
import { drawSentinels } from '../simulation/drawSentinels.ts';
import { drawStrain } from '../simulation/drawStrain.ts';
import { drawSwarm, type Swarm } from '../simulation/drawSwarm.ts';
import { drawTrees } from '../simulation/drawTrees.ts';
import { judgeDiagnosis } from './judgeDiagnosis.ts';
import { judge } from './judges.ts';
import { sayPlainly } from './sayPlainly.ts';
import { Scene } from './Scene.ts';

export interface WordsResult {
  readonly seed: number;
  /** Codes of the sentences that were checked, and of diagnoses that promise nothing. */
  readonly checked: readonly string[];
  readonly unchecked: readonly string[];
  readonly wrong: readonly WrongSentence[];
}

export interface WrongSentence {
  readonly atUs: number;
  readonly code: string;
  readonly sentence: string;
  readonly why: string;
}

const HALTS = 11;
/** Stands among the codes of sentences. One a run is enough: it plays the run many times. */
const DIAGNOSIS = 'diagnosis';
/** News travel, and the page tells them ten times a second: what is still said after this is meant. */
const NEWS_US = 500_000;

/** One kind of run after the other. */
const DRAWERS: readonly ((seed: number) => Swarm)[] = [
  drawOperated,
  (seed) => drawSwarm(seed),
  drawSentinels,
  (seed) => drawSwarm(seed, true),
  drawStrain,
  drawTrees,
];

/** Of thirteen runs, whatever their kind, two have passwords besides, and one a slow network. */
const MISHAPS_EVERY = 13;
const MISHAPS: Readonly<Record<number, (swarm: Swarm) => Swarm>> = {
  0: withPasswords,
  4: withPasswords,
  11: withSlowNetwork,
};

export function drawSpoken(seed: number): Swarm {
  const swarm = (DRAWERS[seed % DRAWERS.length] ?? drawOperated)(seed);
  return MISHAPS[seed % MISHAPS_EVERY]?.(swarm) ?? swarm;
}

/** @param diagnoses whether what a diagnosis advises is tried, too: that takes most of the time */
export function checkWords(seed: number, { halts = HALTS, diagnoses = true } = {}): WordsResult {
  const swarm = drawSpoken(seed);
  const result = { seed, checked: [] as string[], unchecked: [] as string[] };
  const wrong: WrongSentence[] = [];
  let isDiagnosed = !diagnoses;
  for (const halt of haltSwarm(swarm, drawMoments(swarm, halts))) {
    const scene = new Scene(swarm.setup, halt);
    const { code } = scene.story;
    if (!isDiagnosed && scene.unserved() > 0) {
      isDiagnosed = true;
      const why = judgeDiagnosis(scene);
      (why === undefined ? result.unchecked : result.checked).push(DIAGNOSIS);
      if (typeof why === 'string')
        wrong.push({ atUs: halt.world.nowUs, code: DIAGNOSIS, sentence: 'What helps?', why });
    }
    if (code === null) continue;
    const why = judge(scene);
    result.checked.push(code);
    const lasting = why !== null ? stillWrong(scene) : null;
    if (lasting !== null)
      wrong.push({ atUs: halt.world.nowUs, code, sentence: sayPlainly(scene), why: lasting });
  }
  return { ...result, wrong };
}

/** Whether the same is said a moment later, and is not true then either. */
function stillWrong(scene: Scene): string | null {
  const after = scene.later(NEWS_US);
  const isSame =
    after.story.code === scene.story.code &&
    after.story.node === scene.story.node &&
    after.story.failover?.id === scene.story.failover?.id;
  return isSame ? judge(after) : null;
}
