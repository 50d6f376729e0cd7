/** Chooses a run's `RunBehaviour`, so that the views need not ask whether the run is a lab. */
import { hasSlots, isSentinel } from '../../model/protocol/deployment.ts';
import type { RunSetup } from '../../model/protocol/RunSetup.ts';
import { LAB_BEHAVIOUR } from './lab/labBehaviour.ts';
import type { RunState } from './run.ts';
import type { RunBehaviour } from './RunBehaviour.ts';
import { useRun } from './session/context.ts';

const OF_CLUSTER = /^(CLUSTER|ASKING|READONLY|READWRITE|redis-cli)( |$)/;
/** A Cluster node rejects these. */
const OUTSIDE_CLUSTER = /^(REPLICAOF|SLAVEOF|FAILOVER|MOVE|SWAPDB)( |$)/;

/** The behaviour of a run whose setup defines its servers. */
const SETUP_BEHAVIOUR: RunBehaviour = {
  accepts: () => true,
  canRun(command, setup) {
    if (/^SENTINEL( |$)/.test(command)) return setup.processes.some(isSentinel);
    return !(hasSlots(setup) ? OUTSIDE_CLUSTER : OF_CLUSTER).test(command);
  },
  listMachines(summary) {
    const machines = new Map<number, number[]>();
    for (const { machine, index } of summary.nodes)
      machines.set(machine, [...(machines.get(machine) ?? []), index]);
    return [...machines.values()].map((nodes) => ({ nodes }));
  },
  canVarySetup: true,
  hasConsole: true,
  hasTrafficSwitch: false,
  slowsByDefault: true,
  settingsNote: 'settings.intro',
};

export function behaviourOf(setup: RunSetup | null): RunBehaviour {
  return setup?.lab ? LAB_BEHAVIOUR : SETUP_BEHAVIOUR;
}

export function useBehaviour(): RunBehaviour {
  return useRun(({ setup }) => behaviourOf(setup));
}

/** Whether the run can be repeated with other settings. Real clients cannot be replayed. */
export function canRepeat({ setup, isLive }: RunState): boolean {
  return !isLive && behaviourOf(setup).canVarySetup;
}

/** Whether there is only one machine, and it has several nodes. */
export function hasSharedMachineOnly({ setup, summary }: RunState): boolean {
  const [first, second] = summary === null ? [] : behaviourOf(setup).listMachines(summary);
  return first !== undefined && first.nodes.length > 1 && second === undefined;
}
