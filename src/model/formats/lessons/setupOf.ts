/** Expands a lesson's `world` description into a complete setup. */
import type { CountedSetup } from '../../protocol/CountedSetup.ts';
import { expandSetup } from '../setup/expandSetup.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { SupervisionSetup } from '../../protocol/supervisor/Supervision.ts';
import { overSites } from '../setup/sites.ts';
import { DEFAULT_SETUP } from '../setup/defaultSetup.ts';
import { SENTINELS, SENTINEL_SETUP } from '../setup/sentinelSetup.ts';
import { DEFAULT_DEPLOYMENTS } from '../settings/defaultDeployments.ts';
import { modeNamed } from '../settings/defaults.ts';
import { overlayDirectives, readDirectives } from '../settings/directives.ts';
import type { Lesson, LessonWorld } from './Lesson.ts';
import { withLessonApplication } from './lessonApplication.ts';
import { branchesOf, branchOf } from './recordedBranches.ts';
import { nearestServer, type NearestServer } from '../settings/nearestServer.ts';
import { splitSettings } from '../settings/Setting.ts';
import { SUPERVISION_SETTINGS } from '../settings/supervisionValues.ts';
import { readSupervision, withSupervisionOptions } from '../settings/withSupervision.ts';
import { withServer } from '../setup/withServer.ts';
import { withTraffic } from '../settings/workloadSettings.ts';
import { labSetup } from '../setup/labSetup.ts';
import { SECOND_US } from '../../base/timeUnits.ts';

/** One-way latency between sites. */
const SITE_LATENCY_US = 500;

/**
 * Returns every setup that a lesson can switch to, each with a description of where the lesson
 * defines it.
 */
export function setupsOf(lesson: Lesson): readonly (readonly [place: string, setup: RunSetup])[] {
  const others = lesson.steps.flatMap(({ world, actions = [] }, at) =>
    [world, ...actions.map((action) => action.world)].flatMap((changes) =>
      changes === undefined ? [] : [[`step ${at + 1}, world`, setupOf(lesson, changes)] as const],
    ),
  );
  const recorded = branchesOf(lesson).map(({ setup }, at) => [`branch ${at}`, setup] as const);
  return recorded.length > 0 ? recorded : [['world', setupOf(lesson)], ...others];
}

/** Returns the first server that the lesson names and that only a nearby version can simulate. */
export function approximatedServer({ world, steps }: Lesson): NearestServer | undefined {
  const others = steps.flatMap((step) => [step, ...(step.actions ?? [])]).map((one) => one.world);
  return [world, ...others]
    .flatMap((one) => nearestServer(one?.server ?? '') ?? [])
    .find(({ insteadOf }) => insteadOf !== null);
}

/** @param changes overrides from an action, which take precedence over the lesson's deployment */
export function setupOf(
  lesson: Pick<Lesson, 'name' | 'world'> & Partial<Lesson>,
  changes: LessonWorld = {},
  seed = DEFAULT_SETUP.seed,
): RunSetup {
  const { name, world, challenge, opensAtS = 0 } = lesson;
  const recorded = branchOf(lesson);
  if (recorded !== null) return recorded.setup;
  if (challenge?.level === 'lab') {
    const steps = challenge.goals.map(({ state }) => state);
    const goals = { fromUs: Math.round(opensAtS * SECOND_US), steps };
    const lab = labSetup(nearestServer(world.server ?? '')?.name);
    return { ...lab, seed, scenario: `lesson-${name}`, goals };
  }
  const base = DEFAULT_DEPLOYMENTS[modeNamed(changes.kind ?? world.kind ?? '') ?? 'cluster'];
  const all = { ...world, ...changes };
  const topology: CountedSetup['topology'] = {
    ...base.topology,
    masters: all.masters ?? base.topology.masters,
    replicasPerMaster: all.replicas ?? base.topology.replicasPerMaster,
    emptyNodes: all.emptyNodes ?? 0,
    start: all.unjoined ? 'strangers' : 'formed',
    ...(base === SENTINEL_SETUP ? { sentinels: { ...SENTINELS, ...all.sentinels } } : {}),
  };
  const clients = withLessonApplication(base.workload, world.application, changes.application);
  const { traffic, ...workload } = { ...clients, ...world.workload, ...changes.workload };
  const setup = expandSetup({
    ...base,
    seed,
    scenario: `lesson-${name}`,
    topology,
    config: [world, changes].map(directivesIn).reduce(overlayDirectives, base.config),
    workload: traffic
      ? withTraffic(workload, { ...world.workload?.traffic, ...traffic })
      : workload,
    ...(all.serverSize !== undefined && { serverSize: all.serverSize }),
    network: { ...base.network, ...world.network, ...changes.network },
    ...(all.settled === true && { settled: true }),
  });
  const server = nearestServer(all.server ?? '')?.name;
  const supervised = withSupervisionOptions(withServer(setup, server), supervisionIn(all));
  const placed = overSites(supervised, all.sites ?? 1, SITE_LATENCY_US);
  return lesson.engine11Rules ? { ...placed, engine11Rules: true } : placed;
}

/** @throws InputError */
export function supervisionIn(world: LessonWorld): SupervisionSetup {
  const settings = Object.values(SUPERVISION_SETTINGS).flatMap((name) =>
    world[name] === undefined ? [] : splitSettings(`${name} ${String(world[name])}`),
  );
  return readSupervision(settings);
}

/**
 * Reads the directives of a lesson's deployment. A lesson file may give a numeric value without
 * quotes. @throws InputError
 */
export function directivesIn({ config }: LessonWorld): RunSetup['config'] {
  return readDirectives(
    Object.entries(config ?? {}).map(([name, value]: [string, unknown]) => ({
      name,
      value: String(value),
    })),
  );
}
