/**
 * Puts Slotscope's own settings into words, for Compare and Many runs: `replicas 0` becomes "No
 * replicas". A directive keeps its redis.conf form, which is the name that its users know.
 */
import { shorten } from '../../../model/base/shorten.ts';
import { formatDuration, formatSpan } from '../../../model/base/formatTime.ts';
import {
  BANDWIDTH_UNITS,
  BYTE_UNITS,
  COUNT_UNITS,
  parseDurationUs,
  parseInteger,
  PERCENT_UNITS,
  type Units,
} from '../../../model/formats/quantities.ts';
import { modeNamed } from '../../../model/formats/settings/defaults.ts';
import { nearestServer } from '../../../model/formats/settings/nearestServer.ts';
import type { Setting } from '../../../model/formats/settings/Setting.ts';
import { placementIn } from '../../../model/formats/settings/withSites.ts';
import { translateOptional, type Params, type T } from '../../i18n/translate.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';

export interface SettingWords {
  /** Names the setting on its own, as in a menu: "No replicas". */
  readonly label: string;
  /** Introduces a result in a sentence: "without replicas". */
  readonly condition: string;
}

/** A setting as the user typed it. Its value is null in a run that does not have the setting. */
type Described = Pick<Setting, 'name' | 'text'> & { readonly value: string | null };

export const LABEL_CHARS = 70;
const PREFIX = 'runs.setting_';

/** Reads a value as the suffix of its string's key, and as that string's parameters. */
type Reader = (value: string) => readonly [suffix: string, params: Params] | null;

const number =
  (units: Units = COUNT_UNITS, scale = 1): Reader =>
  (value) => {
    const count = /^\d+\.\d{1,2}$/.test(value) ? Number(value) : parseInteger(value, units);
    return count >= 0 ? ['', { count: count / scale }] : null;
  };
const duration =
  (unitUs: number): Reader =>
  (value) => {
    const us = parseDurationUs(value, unitUs);
    const isWholeMs = us % 1_000 === 0;
    return us >= 0 ? ['', { time: isWholeMs ? `${us / 1_000} ms` : formatDuration(us) }] : null;
  };
const span: Reader = (value) => {
  const us = parseDurationUs(value, SECOND_US);
  return us >= 0 ? ['', { time: formatSpan(us) }] : null;
};
const option: Reader = (value) => [`_${value.toLowerCase()}`, {}];
const text: Reader = (value) => ['', { value }];
const clientSites: Reader = (value) => {
  const sites = value.match(/\d+/g) ?? [];
  if (sites.length === 0) return option(value);
  return [sites.length > 1 ? '_several' : '', { value: sites.join(', ') }];
};

const READERS: Readonly<Record<string, Reader>> = {
  mode: (value) => option(modeNamed(value) ?? value),
  masters: number(),
  replicas: number(),
  sentinels: number(),
  quorum: number(),
  emptyNodes: number(),
  knowReplicas: option,
  formed: option,
  start: option,
  clients: number(),
  instances: number(),
  rate: number(),
  reads: number(PERCENT_UNITS),
  keys: number(),
  pipeline: number(),
  'value-bytes': number(BYTE_UNITS),
  'client-timeout': duration(1_000),
  'read-from': option,
  traffic: option,
  'hot-percent': number(PERCENT_UNITS),
  'queue-limit': number(),
  ttl: number({}),
  'fill-on-miss': option,
  'large-key': number(),
  'server-size': option,
  fixedAddress: option,
  application: (value) => (/^off$/i.test(value) ? option : text)(value),
  'application-rate': number(),
  library: text,
  replay: text,
  latency: duration(1_000),
  'replication-delay': duration(1_000),
  'fault-length': span,
  'failure-interval': span,
  duration: span,
  jitterUs: duration(1),
  clientLatencyUs: duration(1),
  lossPermille: number(COUNT_UNITS, 10),
  bandwidth: number(BANDWIDTH_UNITS),
  sites: number(),
  'site-latency': duration(1_000),
  'client-sites': clientSites,
  supervisor: option,
  volume: option,
  readiness: option,
  'pre-stop': option,
  machine: text,
  seed: text,
};

/** Describes settings that apply together. */
export function describeSettings(t: T, settings: readonly Described[]): SettingWords {
  const phrases = settings.map((setting) => phraseOf(t, setting));
  const parts = settings.map((setting, at) => phrases[at] || nameOf(t, setting));
  const all = shorten(parts.join(phrases.some(Boolean) ? t('runs.comma') : ', '), LABEL_CHARS);
  const [first] = settings;
  const isAbsent = settings.length === 1 && (first?.value ?? '0') === '0';
  const without = isAbsent ? translateOptional(t, `${PREFIX}without_${first?.name}`) : '';
  return {
    // The name of a client library keeps its case.
    label: phrases[0] && first?.name !== 'library' ? capitalized(all) : all,
    condition: without || t(phrases.every(Boolean) ? 'runs.withPhrase' : 'runs.withName', { all }),
  };
}

/** Whether `describeSettings` replaces the setting's text. */
export function hasWords(t: T, setting: Described): boolean {
  return phraseOf(t, setting) !== '' || nameOf(t, setting) !== setting.text;
}

/** Returns a translator with which settings stay as they were typed, for output that scripts read. */
export function withTypedSettings(t: T): T {
  return (key, params) => (key.startsWith(PREFIX) ? key : t(key, params));
}

export function capitalized(phrase: string): string {
  return phrase.charAt(0).toUpperCase() + phrase.slice(1);
}

/** @returns an empty string for a directive, and for a value that cannot be read */
function phraseOf(t: T, setting: Described): string {
  const { name, value } = setting;
  const placement = placementIn(setting);
  if (placement !== null) return translateOptional(t, `${PREFIX}placement`, placement);
  const reader = Object.hasOwn(READERS, name) ? READERS[name] : undefined;
  if (reader === undefined) return '';
  const read = value === null ? (['_none', {}] as const) : reader(value);
  const stem = name.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  return read === null ? '' : translateOptional(t, PREFIX + stem + read[0], read[1]);
}

function nameOf(t: T, { name, value, text: typed }: Described): string {
  const found = name === 'server' ? nearestServer(value ?? '') : null;
  if (found === null) return typed;
  const key = `${PREFIX}${found.insteadOf === null ? 'server' : 'nearestServer'}`;
  const params = { server: SERVER_LABELS[found.name], given: found.insteadOf };
  return translateOptional(t, key, params) || typed;
}
