/** Reads and writes the settings of the clients, such as `rate 9000; traffic hot; read-from both`. */
import {
  APPLICATION_SETTINGS,
  applicationName,
  withApplicationSetting,
} from './applicationSettings.ts';
import { fnv1a } from '../../base/fnv.ts';
import { CLIENT_LIBRARIES, type WorkloadSetup } from '../../protocol/RunSetup.ts';
import {
  DEFAULT_TRAFFIC,
  KEY_PATTERNS,
  TRAFFIC_LIMITS,
  type TrafficSetup,
} from '../../protocol/Traffic.ts';
import { InputError } from '../InputError.ts';
import { BYTE_UNITS, COUNT_UNITS, PERCENT_UNITS, TIME_UNITS } from '../quantities.ts';
import { integerOf, MILLISECONDS, oneOf, type Scale, type Setting } from './Setting.ts';
import { INSTANCES_MAX } from '../../protocol/limits.ts';

type Numbers<Of> = Readonly<
  Record<string, readonly [field: keyof Of, min: number, max: number, scale?: Scale]>
>;

export const FILLED_KEYS_MAX = 1_000_000;

const RATE: Scale = { units: { ...COUNT_UNITS, '/s': 1, 'k/s': 1e3, 'ops/s': 1, qps: 1, rps: 1 } };
const CLIENT_NUMBERS: Numbers<WorkloadSetup> = {
  clients: ['clients', 1, 1_000],
  instances: ['instances', 1, INSTANCES_MAX],
  rate: ['ratePerSecond', 0, 10_000_000, RATE],
  reads: ['readPercent', 0, 100, { units: PERCENT_UNITS }],
  keys: ['keySpace', 1, FILLED_KEYS_MAX],
  'value-bytes': ['valueBytes', 1, 1_048_576, { units: BYTE_UNITS }],
  pipeline: ['pipeline', 1, 1_000],
  'client-timeout': ['timeoutMs', 1, 600_000, MILLISECONDS],
};
const TRAFFIC_NUMBERS: Numbers<TrafficSetup> = {
  'hot-percent': ['hotPercent', 1, TRAFFIC_LIMITS.hotPercent, { units: PERCENT_UNITS }],
  'queue-limit': ['queueMax', 1, TRAFFIC_LIMITS.queueMax],
  ttl: ['ttlSeconds', 0, TRAFFIC_LIMITS.ttlSeconds, { units: TIME_UNITS, unit: 1e6 }],
  'large-key': ['largeKeyFields', 0, TRAFFIC_LIMITS.largeKeyFields],
};

export const READ_SOURCES = ['masters', 'replicas', 'both'] as const;
export const WORKLOAD_SETTINGS: readonly string[] = [
  ...Object.keys(CLIENT_NUMBERS),
  ...APPLICATION_SETTINGS,
  'wait',
  'library',
  'read-from',
  'traffic',
  'fill-on-miss',
  ...Object.keys(TRAFFIC_NUMBERS),
];

/** A setting that only traffic has turns traffic on. @throws InputError */
export function withWorkloadSetting(workload: WorkloadSetup, setting: Setting): WorkloadSetup {
  const { name } = setting;
  const [field, min = 0, max = 0, scale] = CLIENT_NUMBERS[name] ?? TRAFFIC_NUMBERS[name] ?? [];
  if (field !== undefined) {
    const change = { [field]: integerOf(setting, min, max, scale) };
    return name in TRAFFIC_NUMBERS ? withTraffic(workload, change) : { ...workload, ...change };
  }
  if (APPLICATION_SETTINGS.includes(name)) return withApplicationSetting(workload, setting, RATE);
  if (name === 'library') return { ...workload, library: oneOf(setting, CLIENT_LIBRARIES) };
  if (name === 'wait') return { ...workload, waitMs: waitMsOf(setting) };
  if (name === 'fill-on-miss')
    return withTraffic(workload, { fillsOnMiss: oneOf(setting, ['yes', 'no']) === 'yes' });
  if (name === 'read-from') return withReadSource(workload, oneOf(setting, READ_SOURCES));
  const keys = oneOf(setting, [...KEY_PATTERNS, 'off']);
  const { traffic: _previous, ...closedLoop } = workload;
  return keys === 'off' ? closedLoop : withTraffic(workload, { keys });
}

export function withTraffic(
  workload: WorkloadSetup,
  changes: Partial<TrafficSetup>,
): WorkloadSetup {
  return { ...workload, traffic: { ...DEFAULT_TRAFFIC, ...workload.traffic, ...changes } };
}

export function withReadSource(
  workload: WorkloadSetup,
  source: (typeof READ_SOURCES)[number],
): WorkloadSetup {
  const routed = { ...workload, readFromReplicas: source !== 'masters' };
  const mastersShareReads = source === 'both';
  return mastersShareReads || workload.traffic
    ? withTraffic(routed, { mastersShareReads })
    : routed;
}

function waitMsOf(setting: Setting): number {
  const [, value] = /^1 (\d.*)$/.exec(setting.value) ?? [];
  if (value === undefined)
    throw new InputError(
      'badWait',
      'Clients can wait for only one replica. Write "WAIT 1 500", where the last number is the timeout in ms.',
    );
  return integerOf({ name: 'WAIT 1', value }, 1, 600_000, MILLISECONDS);
}

type Values = Readonly<Record<string, string | number | boolean | null | undefined>>;

/** Every property of a workload, under the name of its setting if it has one. */
export function workloadValues(workload: WorkloadSetup): Values {
  const { waitMs, replay, readFromReplicas, traffic = DEFAULT_TRAFFIC } = workload;
  const readers = traffic.mastersShareReads ? 'both' : 'replicas';
  return {
    application: workload.application ? applicationName(workload.application) : 'off',
    'application-rate': workload.application?.ratePerSecond,
    ...numbersOf(workload, CLIENT_NUMBERS),
    instances: workload.instances ?? 1,
    'read-from': readFromReplicas ? readers : 'masters',
    library: workload.library,
    fixedAddress: workload.fixedAddress,
    WAIT: waitMs && `1 ${waitMs}`,
    replay: replay && `#${fnv1a(JSON.stringify(replay)).toString(16)}`,
    ...numbersOf(traffic, TRAFFIC_NUMBERS),
    'fill-on-miss': traffic.fillsOnMiss ? 'yes' : 'no',
    // This comes last, because the settings above would turn traffic on again.
    traffic: workload.traffic?.keys ?? 'off',
  };
}

function numbersOf<Of>(source: Of, numbers: Numbers<Of>): Values {
  return Object.fromEntries(
    Object.entries(numbers).map(([name, [field]]) => [name, source[field] as number | undefined]),
  );
}

/** The settings in which a workload differs from an earlier one, as in `rate 9000, traffic hot`. */
export function writeWorkloadChange(from: WorkloadSetup, to: WorkloadSetup): string {
  const before = workloadValues(from);
  return Object.entries(workloadValues(to))
    .filter(([name, value]) => value !== before[name])
    .map(([name, value]) => `${name} ${value}`)
    .join(', ');
}
