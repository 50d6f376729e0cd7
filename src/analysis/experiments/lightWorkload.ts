/**
 * The workload for experiments that ask only about outages and failovers. Outages are computed from
 * the simulation's state, so the clients only have to show when they have found the new master.
 */
import { hasSlots } from '../../protocol/deployment.ts';
import type { RunSetup, WorkloadSetup } from '../../protocol/RunSetup.ts';

/** Commands per second. */
const LIGHT_RATE = 20;
const CLIENTS = 2;

/** The settings that make a setup's workload light, or empty if it is light or replays a recording. */
export function lightWorkload(setup: RunSetup): string {
  const { workload, shards } = setup;
  if (workload.replay !== null || isLight(workload)) return '';
  // Outside Cluster, each client uses only one master.
  const clients = `clients ${hasSlots(setup) ? CLIENTS : Math.max(CLIENTS, shards)}`;
  const more = workload.clients === 0 ? ['reads 50', 'value-bytes 64'] : [];
  return [
    clients,
    `rate ${LIGHT_RATE}`,
    ...more,
    ...(workload.pipeline > 1 ? ['pipeline 1'] : []),
  ].join('; ');
}

export function isLight({ clients, ratePerSecond, replay }: WorkloadSetup): boolean {
  return clients > 0 && replay === null && ratePerSecond > 0 && ratePerSecond <= LIGHT_RATE;
}
