/** The delay before each supervisor restarts a process. Rules SU2 to SU4 in SPEC.md. */
import { unreachable } from '../../base/assert.ts';
import { nextBelow, randomStream } from '../../base/random.ts';
import { SECOND_US } from '../../base/timeUnits.ts';
import type { Container } from '../kernel/SupervisorState.ts';
import type { World } from '../kernel/World.ts';

interface BackOff {
  readonly firstUs: number;
  /** The least delay of the later restarts, each of which waits twice as long as the last. */
  readonly secondUs: number;
  readonly maxUs: number;
  /** A process that ran for this long is treated as if it had never failed. */
  readonly resetUs: number;
}

const KUBELET: BackOff = {
  firstUs: 0,
  secondUs: 10 * SECOND_US,
  maxUs: 300 * SECOND_US,
  resetUs: 600 * SECOND_US,
};
const DOCKER: BackOff = {
  firstUs: 100_000,
  secondUs: 200_000,
  maxUs: 60 * SECOND_US,
  resetUs: 10 * SECOND_US,
};

/** The kubelet polls the container runtime at this interval. */
const RELIST_US = SECOND_US;
/** The time to create a container. Kubernetes does not specify it, so this is an assumption. */
const CREATION_US = 500_000;

export interface StartLimit {
  readonly burst: number;
  readonly intervalUs: number;
}

/** RestartSec, StartLimitBurst and StartLimitIntervalSec. */
export const SYSTEMD = { restartUs: 100_000, burst: 5, intervalUs: 10 * SECOND_US };

/**
 * Advances the back-off of a process that has just ended.
 *
 * @returns the time until its restart, or null if the supervisor gives up
 */
export function nextRestartUs(world: World, container: Container): number | null {
  const { supervisor, restartDelayMs } = container.options;
  if (restartDelayMs > 0) return restartDelayMs * 1_000;
  switch (supervisor) {
    case 'kubernetes': {
      const noticeUs = nextBelow(world.random, randomStream(world.random, 'supervisor'), RELIST_US);
      return backOff(world, container, KUBELET) + noticeUs + CREATION_US;
    }
    case 'docker':
      return backOff(world, container, DOCKER);
    case 'systemd':
    case 'none':
      return exceedsStartLimit(container.recentStarts, world.nowUs + SYSTEMD.restartUs)
        ? null
        : SYSTEMD.restartUs;
    default:
      return unreachable(supervisor);
  }
}

function backOff({ nowUs }: World, container: Container, rule: BackOff): number {
  const isFirst = container.backOffUs < 0 || nowUs - container.startedUs >= rule.resetUs;
  const doubledUs = Math.min(rule.maxUs, Math.max(rule.secondUs, container.backOffUs * 2));
  container.backOffUs = isFirst ? rule.firstUs : doubledUs;
  return container.backOffUs;
}

export function wantsRestart(policy: string, hasExitedCleanly: boolean): boolean {
  return policy === 'always' || (policy === 'on-failure' && !hasExitedCleanly);
}

export function exceedsStartLimit(
  { count, sinceUs }: Container['recentStarts'],
  atUs: number,
  limit: StartLimit = SYSTEMD,
): boolean {
  return atUs - sinceUs <= limit.intervalUs && count >= limit.burst;
}

/** Counts a start towards systemd's start limit. */
export function countStart(
  { nowUs }: World,
  container: Pick<Container, 'recentStarts'>,
  limit: StartLimit = SYSTEMD,
): void {
  const { count, sinceUs } = container.recentStarts;
  const isNewInterval = count === 0 || nowUs - sinceUs > limit.intervalUs;
  container.recentStarts = isNewInterval
    ? { count: 1, sinceUs: nowUs }
    : { count: count + 1, sinceUs };
}
