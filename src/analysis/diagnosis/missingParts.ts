/**
 * Lists additions to the deployment that might have prevented the symptom, such as extra nodes or
 * data-safety settings.
 */
import { hasSlots, isSentinel } from '../../protocol/deployment.ts';
import type { CauseFactor } from '../../protocol/Diagnosis.ts';
import type { MemberSetup, ProcessSetup, RunSetup } from '../../protocol/RunSetup.ts';
import type { Candidate } from './Candidate.ts';
import { withSetting } from './settingCandidates.ts';
import type { WhatIfRun } from './WhatIfRun.ts';

/** Protective settings that Redis does not enable by default, most useful first. */
const PROTECTIONS: readonly (readonly [name: string, value: string])[] = [
  ['appendonly', 'yes'],
  ['appendfsync', 'always'],
  ['min-replicas-to-write', '1'],
  ['min-replicas-to-write', '2'],
  ['cluster-require-full-coverage', 'no'],
  ['cluster-replica-validity-factor', '0'],
];
/**
 * Node count limit for the what-if simulation that adds a replica to each master. In a larger
 * deployment it is skipped, because the extra replicas would make it much larger.
 */
const NODES_MAX = 40;

export function missingParts({ setup, inputs, since }: WhatIfRun): readonly Candidate[] {
  const isCluster = hasSlots(setup);
  // Extra initial nodes can be tested only if no node is added during the run. Added nodes get the
  // indices that follow the initial nodes, so an extra initial node would take one of their
  // indices.
  const isNumberFree = inputs.every(({ input }) => input.type !== 'process.add');
  const canGrow = isNumberFree && since === undefined;
  return [...(canGrow ? parts(setup) : []), ...protections(setup, isCluster)];
}

function missingPart(element: CauseFactor, change: (setup: RunSetup) => RunSetup): Candidate {
  return {
    element,
    priority: 'missingPart',
    fromUs: 0,
    change: (run) => ({ ...run, setup: change(run.setup) }),
  };
}

function protections(setup: RunSetup, isCluster: boolean): readonly Candidate[] {
  return PROTECTIONS.filter(
    ([name, value]) => setup.config[name] !== value && (isCluster || !name.startsWith('cluster-')),
  ).map(([name, value]) =>
    missingPart({ kind: 'unset', name, value }, (one) => {
      const next = withSetting(one, name, value);
      // `min-replicas-to-write` counts only the replicas whose lag is within `min-replicas-max-lag`
      // seconds, so set that too.
      return name.startsWith('min-') ? withSetting(next, 'min-replicas-max-lag', '1') : next;
    }),
  );
}

interface Head {
  readonly node: number;
  readonly process: ProcessSetup;
  readonly conf: MemberSetup;
}

function parts(setup: RunSetup): readonly Candidate[] {
  if (setup.processes.length >= NODES_MAX) return [];
  const heads = setup.processes.flatMap((process, node): readonly Head[] => {
    const conf = process.files?.nodesConf;
    return typeof conf === 'object' && conf.slots !== undefined ? [{ node, process, conf }] : [];
  });
  const last = heads.at(-1);
  const sentinel = setup.processes.find(isSentinel);
  return [
    ...(last === undefined || heads.length >= 3
      ? []
      : [missingPart({ kind: 'lacking', what: 'master' }, (one) => withMaster(one, last))]),
    ...(heads.length === 0
      ? []
      : [missingPart({ kind: 'lacking', what: 'replica' }, (one) => withReplicas(one, heads))]),
    ...(sentinel === undefined
      ? []
      : [
          missingPart({ kind: 'lacking', what: 'sentinel' }, (one) =>
            withProcess(one, sentinel, 0),
          ),
        ]),
  ];
}

/**
 * Returns the setup with one more process, which is a copy of the process given in `like`. The copy
 * runs on a new machine, so that its port cannot already be in use.
 */
function withProcess(setup: RunSetup, like: ProcessSetup, at: number): RunSetup {
  const host = setup.hosts.length;
  const process: ProcessSetup = { ...like, name: `${like.name}+${at}`, host };
  const hosts = [...setup.hosts, { ip: `10.0.99.${(host % 250) + 1}` }];
  return { ...setup, hosts, processes: [...setup.processes, process] };
}

/**
 * The first config epoch for added replicas. It is higher than all existing epochs, because each
 * cluster member needs a distinct epoch.
 */
const FIRST_EPOCH = 10_000;

function withReplicas(setup: RunSetup, heads: readonly Head[]): RunSetup {
  return heads.reduce((next, { node, process }, at) => {
    const files = { nodesConf: { epoch: FIRST_EPOCH + at, replicaOf: node } };
    return withProcess(next, { ...process, files }, at);
  }, setup);
}

/** Adds a master that takes half of the last master's slots. */
function withMaster(setup: RunSetup, { node, process, conf }: Head): RunSetup {
  const [[first, last] = [0, 0], ...others] = conf.slots ?? [];
  const middle = (first + last) >> 1;
  const smaller: ProcessSetup = {
    ...process,
    files: { nodesConf: { ...conf, slots: [[first, middle], ...others] } },
  };
  const processes = setup.processes.map((one, at) => (at === node ? smaller : one));
  const files = { nodesConf: { epoch: FIRST_EPOCH, slots: [[middle + 1, last] as const] } };
  return withProcess({ ...setup, processes }, { ...process, files }, 0);
}
