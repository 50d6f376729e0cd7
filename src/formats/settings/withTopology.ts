/** Settings that change who there is, and what Sentinels are told. */
import type { CountedSetup } from '../../protocol/CountedSetup.ts';
import { countSetup } from '../setup/countSetup.ts';
import { hasSlots, isSentinel, MODES, type Mode } from '../../protocol/deployment.ts';
import { expandSetup } from '../setup/expandSetup.ts';
import { DOWN_AFTER_MS_MAX, MASTERS_MAX, SENTINELS_MAX } from '../../protocol/limits.ts';
import type { ProcessSetup, RunSetup } from '../../protocol/RunSetup.ts';
import { mastersNamed } from '../setup/mastersNamed.ts';
import { DEFAULT_SETUP } from '../../scenarios/defaultSetup.ts';
import { PLAIN, SENTINELS, WATCHED } from '../../scenarios/watched.ts';
import { InputError, shortened } from '../InputError.ts';
import { settingCalled, wholeOf, type Setting } from './Setting.ts';

const USUAL: Readonly<Record<Mode, CountedSetup>> = {
  cluster: DEFAULT_SETUP,
  sentinel: WATCHED,
  replication: PLAIN,
};
const COUNTS = ['mode', 'masters', 'replicas', 'sentinels', 'start'];
const SENTINEL_OPTIONS = [
  'quorum',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
];
/** More masters start settled unless told otherwise; questions with fewer keep the runs that they always had. */
const COLD_MASTERS_MAX = 50;
const STARTS = ['settled', 'cold'] as const;
const REPLICAS_MAX = 5;

export function isOfTopology({ name }: Setting): boolean {
  return COUNTS.includes(name);
}

export function isOfSentinels({ name }: Setting): boolean {
  return SENTINEL_OPTIONS.includes(name);
}

export function modeOf(setup: RunSetup): Mode {
  if (hasSlots(setup)) return 'cluster';
  return setup.processes.some(isSentinel) ? 'sentinel' : 'replication';
}

/** Other counts make the usual deployment of that size, with the directives and the clients of this one. */
export function withTopology(base: RunSetup, settings: readonly Setting[]): RunSetup {
  const own = countSetup(base);
  const counted = inMode(own, modeOf(base), settingCalled(settings, 'mode'));
  const count = (name: string, min: number, max: number): number | undefined => {
    const setting = settingCalled(settings, name);
    return setting && wholeOf(setting, min, max);
  };
  const sentinels = count('sentinels', 1, SENTINELS_MAX);
  if (sentinels !== undefined && hasSlots(counted)) throw noSentinels('sentinels');
  const { topology: former } = counted;
  const topology = {
    ...former,
    masters:
      count('masters', 1, hasSlots(counted) ? MASTERS_MAX : COLD_MASTERS_MAX) ?? former.masters,
    replicasPerMaster: count('replicas', 0, REPLICAS_MAX) ?? former.replicasPerMaster,
    ...(sentinels !== undefined && {
      sentinels: { ...(former.sentinels ?? SENTINELS), count: sentinels },
    }),
  };
  const isSame = JSON.stringify(topology) === JSON.stringify(own.topology);
  const built = isSame ? base : expandSetup({ ...counted, topology });
  const isGrown = topology.masters > Math.max(COLD_MASTERS_MAX, former.masters);
  return withStart(built, settingCalled(settings, 'start'), isGrown || base.settled === true);
}

function withStart(
  { settled: _former, ...setup }: RunSetup,
  setting: Setting | undefined,
  isUsuallySettled: boolean,
): RunSetup {
  const isSettled = setting === undefined ? isUsuallySettled : oneOf(setting, STARTS) === 'settled';
  return isSettled && hasSlots(setup) ? { ...setup, settled: true } : setup;
}

function oneOf<T extends string>({ name, value }: Setting, words: readonly T[]): T {
  const found = words.find((one) => one === value);
  if (found !== undefined) return found;
  const [allowed, given] = [words.join(', '), shortened(value)];
  throw new InputError('notOneOf', `${name} must be one of ${allowed}, not '${given}'.`, {
    name,
    allowed,
    given,
  });
}

function inMode(counted: CountedSetup, present: Mode, setting: Setting | undefined): CountedSetup {
  if (setting === undefined || setting.value === present) return counted;
  const mode = oneOf(setting, MODES);
  const kept = Object.entries(counted.config).filter(([name]) => !name.startsWith('cluster-'));
  const { topology, config } = USUAL[mode];
  return { ...counted, topology, config: { ...config, ...Object.fromEntries(kept) } };
}

/** Every Sentinel is told the same, of each master that it watches. */
export function withSentinelLines(setup: RunSetup, settings: readonly Setting[]): RunSetup {
  const options = settings.filter(isOfSentinels);
  if (options[0] === undefined) return setup;
  if (!setup.processes.some(isSentinel)) throw noSentinels(options[0].name);
  const told = (process: ProcessSetup): ProcessSetup => {
    const config = { ...process.config };
    for (const { line, name, ip, port } of mastersNamed(process.config)) {
      for (const option of options) {
        const value = wholeOf(option, 1, DOWN_AFTER_MS_MAX);
        if (option.name === 'quorum') config[line] = `${ip} ${port} ${value}`;
        else config[`sentinel ${option.name} ${name}`] = String(value);
      }
    }
    return { ...process, config };
  };
  return { ...setup, processes: setup.processes.map((one) => (isSentinel(one) ? told(one) : one)) };
}

function noSentinels(name: string): InputError {
  const text = `${name} is for Sentinels, and this deployment has none; "mode sentinel" makes one that has.`;
  return new InputError('noSentinels', text, { name });
}
