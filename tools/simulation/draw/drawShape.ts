import { MODES, type Mode } from '../../../src/model/protocol/deployment.ts';
import { SERVER_NAMES } from '../../../src/model/protocol/servers/serverNames.ts';
import { CHECKER_NAMES, SCOPES } from '../checkers/scopes.ts';
import { type RandomSource, chance, pick, randomSourceOf } from '../RandomSource.ts';
import {
  FEATURES,
  FEATURE_PERCENTS,
  type Feature,
  type RunFilter,
  type RunShape,
  WORKLOADS,
  type WorkloadKind,
  matchesFilter,
} from '../RunShape.ts';

/** Cheap workloads, and those that many checkers can judge, are listed more often. */
const WEIGHTED_WORKLOADS: readonly WorkloadKind[] = [
  ...WORKLOADS,
  ...WORKLOADS.filter((one) => one !== 'strain'),
  'traced',
  'traced',
  'batches',
  'batches',
];
const WEIGHTED_MODES: readonly Mode[] = [...MODES, 'cluster', 'cluster', 'sentinel'];

const LARGE: RunFilter = {
  modes: ['cluster'],
  workloads: ['batches'],
  without: ['operations', 'supervised', 'shared', 'versions', 'commands', 'mistakes'],
};
const LAB_FEATURES: readonly Feature[] = ['lab', 'password', 'disks', 'tuning', 'operations'];
const NOT_LOAD = WORKLOADS.filter((one) => one !== 'load');

/** The runs in which a feature can occur. A planted cause needs a deployment that has no other problem. */
const PRECONDITIONS: Readonly<Partial<Record<Feature, RunFilter>>> = {
  slowRetries: { modes: ['sentinel'] },
  trees: { modes: ['replication', 'sentinel'] },
  operations: { workloads: ['traced', 'batches', 'traffic', 'application'] },
  // The check of real clients' writes expects packets to arrive promptly, and keys not to be evicted.
  links: {
    workloads: NOT_LOAD.filter((one) => one !== 'external' && one !== 'strain'),
    without: ['operations'],
  },
  disks: { workloads: NOT_LOAD.filter((one) => one !== 'strain') },
  tuning: { workloads: NOT_LOAD },
  sizes: { workloads: NOT_LOAD.filter((one) => one !== 'strain') },
  instances: { workloads: ['traced', 'batches', 'traffic', 'application'] },
  probes: { workloads: NOT_LOAD, needs: ['supervised'] },
  versions: { workloads: NOT_LOAD },
  addresses: {
    modes: ['cluster'],
    workloads: NOT_LOAD.filter((one) => one !== 'external'),
    without: ['shared'],
  },
  settled: { modes: ['cluster'], without: ['versions'] },
  dozens: LARGE,
  hundreds: LARGE,
  lab: {
    // The bridge, which serves real clients, cannot run a lab.
    workloads: WORKLOADS.filter((one) => one !== 'external' && one !== 'strain'),
    without: FEATURES.filter((one) => !LAB_FEATURES.includes(one)),
  },
  typed: {
    ...SCOPES.headline,
    without: [...(SCOPES.headline.without ?? []), 'operations', 'supervised'],
  },
};

/** These features exclude most others, so a seed chooses them first, or they would be very rare. */
const BUILT_BY_HAND = [
  { feature: 'typed', stream: 'typed' },
  { feature: 'lab', stream: 'labs' },
] as const;
const BUILT_PERCENT = 5;
const AIMED_AT = CHECKER_NAMES.filter(
  (name) => !['terminals', 'marks', 'gossip', 'slotMaps'].includes(name),
);

const ATTEMPTS_MAX = 2_000;

/**
 * Each seed aims at the scope of one checker, so that checkers with a narrow scope also get runs.
 *
 * @returns null if no run matches all the filters
 */
export function drawShape(seed: number, filters: readonly RunFilter[]): RunShape | null {
  for (const { feature, stream } of BUILT_BY_HAND) {
    const own = randomSourceOf({ seed }, stream);
    const built =
      chance(own, BUILT_PERCENT) && drawMatching(own, [...filters, { needs: [feature] }]);
    if (built) return built;
  }
  const random = randomSourceOf({ seed }, 'shape');
  const scope = SCOPES[pick(random, AIMED_AT)];
  return drawMatching(random, [...filters, scope]) ?? drawMatching(random, filters);
}

function drawMatching(random: RandomSource, filters: readonly RunFilter[]): RunShape | null {
  const needs = filters.flatMap((one) => one.needs ?? []);
  const without = [...filters, ...needs.map((one) => PRECONDITIONS[one])].flatMap(
    (one) => one?.without ?? [],
  );
  const isDrawn = (one: Feature): boolean =>
    !without.includes(one) && FEATURE_PERCENTS[one] > 0 && chance(random, FEATURE_PERCENTS[one]);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const features = new Set(FEATURES.filter((one) => needs.includes(one) || isDrawn(one)));
    const shape = {
      mode: pick(random, WEIGHTED_MODES),
      server: filters.find(({ server }) => server)?.server ?? pick(random, SERVER_NAMES),
      workload: pick(random, WEIGHTED_WORKLOADS),
      features,
      timeoutMs: pick(
        random,
        features.has('tuning') ? [500, 1_000, 2_000, 5_000] : [1_000, 1_000, 2_000],
      ),
    };
    for (const one of features)
      if (!matchesFilter(shape, PRECONDITIONS[one] ?? {})) features.delete(one);
    if (features.has('hundreds')) shape.timeoutMs = 5_000;
    if (filters.every((filter) => matchesFilter(shape, filter))) return shape;
  }
  return null;
}
