/**
 * Pauses a random run at several points and checks the page's headline against the actual state.
 */
import { drawMoments, haltSwarm } from '../simulation/haltSwarm.ts';
import { withPasswords, withSlowNetwork } from '../simulation/drawFaults.ts';
import { drawOperated } from '../simulation/drawOperated.ts';
import { drawSentinels } from '../simulation/drawSentinels.ts';
import { drawStrain } from '../simulation/drawStrain.ts';
import { drawSwarm, type Swarm } from '../simulation/drawSwarm.ts';
import { drawTrees } from '../simulation/drawTrees.ts';
import { checkDiagnosis } from './checkDiagnosis.ts';
import { checkHeadline } from './headlineChecks.ts';
import { checkPresent, pageHeadline } from './presentChecks.ts';
import { Scene } from './Scene.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { onServer } from '../simulation/onServer.ts';

export interface WordsResult {
  readonly seed: number;
  /**
   * The IDs of the status headlines that were checked (`checked`), and of the diagnoses that could
   * not be checked because they made no testable prediction (`unchecked`).
   */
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
/**
 * The ID under which checks of a diagnosis are counted, next to the headline IDs. Only one
 * diagnosis is checked per run, because each such check replays the run many times.
 */
const DIAGNOSIS = 'diagnosis';
/**
 * A headline counts as wrong only if it is still shown after this time, because state takes time to
 * propagate and the page updates only ten times a second.
 */
const PROPAGATION_US = 500_000;

/** The generators of random runs. The seed selects one of them, in round-robin order. */
const GENERATORS: readonly ((seed: number, server?: ServerName) => Swarm)[] = [
  drawOperated,
  (seed) => drawSwarm(seed),
  drawSentinels,
  (seed) => drawSwarm(seed, true),
  drawStrain,
  drawTrees,
];

/** Out of every thirteen runs, two also get password faults and one gets a slow network. */
const EXTRA_FAULTS_EVERY = 13;
const EXTRA_FAULTS: Readonly<Record<number, (swarm: Swarm) => Swarm>> = {
  0: withPasswords,
  4: withPasswords,
  11: withSlowNetwork,
};

export function drawHeadlineRun(seed: number, server?: ServerName): Swarm {
  const draw = GENERATORS[seed % GENERATORS.length] ?? drawOperated;
  const swarm = onServer(draw(seed, server), server);
  return EXTRA_FAULTS[seed % EXTRA_FAULTS_EVERY]?.(swarm) ?? swarm;
}

interface WordsOptions {
  readonly halts?: number;
  /** Whether to also test the diagnosis's advice, which takes most of the time. */
  readonly diagnoses?: boolean;
  readonly server?: ServerName | undefined;
}

export function checkWords(
  seed: number,
  { halts = HALTS, diagnoses = true, server }: WordsOptions = {},
): WordsResult {
  const swarm = drawHeadlineRun(seed, server);
  const result = { seed, checked: [] as string[], unchecked: [] as string[] };
  const wrong: WrongSentence[] = [];
  let isDiagnosed = !diagnoses;
  for (const halt of haltSwarm(swarm, drawMoments(swarm, halts))) {
    const scene = new Scene(swarm.setup, halt);
    const { code } = scene.headline;
    if (!isDiagnosed && scene.unserved() > 0) {
      isDiagnosed = true;
      const why = checkDiagnosis(scene);
      (why === undefined ? result.unchecked : result.checked).push(DIAGNOSIS);
      if (typeof why === 'string')
        wrong.push({ atUs: halt.world.nowUs, code: DIAGNOSIS, sentence: 'What helps?', why });
    }
    const hidden = checkPresent(scene);
    if (hidden !== null)
      wrong.push({
        atUs: halt.world.nowUs,
        code: 'present',
        sentence: pageHeadline(scene),
        why: hidden,
      });
    if (code === null) continue;
    const why = checkHeadline(scene);
    result.checked.push(code);
    const lasting = why !== null ? stillWrong(scene) : null;
    if (lasting !== null)
      wrong.push({ atUs: halt.world.nowUs, code, sentence: pageHeadline(scene), why: lasting });
  }
  return { ...result, wrong };
}

/**
 * Returns the error for a false headline if the same headline is still shown, and still false,
 * shortly afterwards.
 */
function stillWrong(scene: Scene): string | null {
  const after = scene.later(PROPAGATION_US);
  const isSame =
    after.headline.code === scene.headline.code &&
    after.headline.node === scene.headline.node &&
    after.headline.failover?.id === scene.headline.failover?.id;
  return isSame ? checkHeadline(after) : null;
}
