/** The numbers and units of settings' values, by which an experiment orders and plots them. */
import {
  BANDWIDTH_UNITS,
  BYTE_UNITS,
  COUNT_UNITS,
  parseQuantity,
  PERCENT_UNITS,
  TIME_UNITS,
} from '../quantities.ts';
import { isSecretDirective } from '../setup/secretDirectives.ts';
import { currentName } from './directives.ts';
import { durationUnitOf, isMemoryDirective } from './plainValue.ts';
import { splitSettings } from './Setting.ts';

/** Slotscope's own durations, each with the unit of a bare number. */
const OWN_DURATIONS: Readonly<Record<string, string>> = {
  'down-after-milliseconds': 'ms',
  'failover-timeout': 'ms',
  'client-timeout': 'ms',
  latency: 'ms',
  'site-latency': 'ms',
  'replication-delay': 'ms',
  'fault-length': 's',
  'failure-interval': 's',
  duration: 's',
  ttl: 's',
};
/** For these settings, 0 removes a limit or turns a feature off, so it is not the smallest amount. */
const ZERO_IS_OFF =
  /^(?:rate|bandwidth|maxmemory(?:-clients)?|ttl|timeout|tcp-keepalive|repl-backlog-ttl|min-replicas-max-lag|replica-priority|cluster-replica-validity-factor|cluster-link-sendbuf-limit)$/;

/** Returns the current name of a setting as it was typed, or an empty string for several words. */
export function settingNamed(typed: string): string {
  const [setting] = splitSettings(`${typed} 1`);
  return setting?.value === '1' ? currentName(setting.name) : '';
}

/** Returns the unit of a duration's bare number in µs, or null if the setting is not a duration. */
export function unitUsOf(setting: string): number | null {
  const name = settingNamed(setting);
  const unit = Object.hasOwn(OWN_DURATIONS, name) ? OWN_DURATIONS[name] : durationUnitOf(name);
  return TIME_UNITS[unit ?? ''] ?? null;
}

export function isInBytes(setting: string): boolean {
  return isMemoryDirective(settingNamed(setting));
}

/** Returns a value as a number in the setting's own unit, or NaN if the value is not an amount. */
export function amountOf(setting: string, value: string): number {
  const name = settingNamed(setting);
  if (name === '' || name === 'server' || isSecretDirective(name)) return NaN;
  const unitUs = unitUsOf(name);
  const amount =
    unitUs === null
      ? parseQuantity(value.trim(), unitsOf(name))
      : Math.round(parseQuantity(value.trim(), TIME_UNITS, unitUs) * unitUs) / unitUs;
  return amount < 0 || (amount === 0 && ZERO_IS_OFF.test(name)) ? NaN : amount;
}

function unitsOf(name: string): typeof COUNT_UNITS {
  if (name === 'bandwidth') return BANDWIDTH_UNITS;
  if (name === 'reads' || name === 'hot-percent') return PERCENT_UNITS;
  return isMemoryDirective(name) ? BYTE_UNITS : COUNT_UNITS;
}
