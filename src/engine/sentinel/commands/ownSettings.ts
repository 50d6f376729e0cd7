/**
 * SENTINEL CONFIG, and SENTINEL DEBUG, which lists and changes a Sentinel's timing parameters.
 *
 * Source: redis 7.0.15, sentinel.c, sentinelConfigSetCommand, sentinelConfigGetCommand,
 * sentinelSetDebugConfigParameters. Rules SC8, SC9 in sentinel/SPEC.md.
 */
import { matchGlob } from '../../keyspace/glob.ts';
import { parseInteger } from '../../keyspace/integers.ts';
import { printableArgument } from '../../server/errors.ts';
import { error, OK, type Reply } from '../../server/Reply.ts';
import { closeLink } from '../links.ts';
import type { Periods } from '../periods.ts';
import type { Sentinel, SentinelState } from '../SentinelState.ts';
import { flushConfigAndReply } from './flushConfigAndReply.ts';

interface Setting {
  readonly read: (state: SentinelState) => string;
  /**
   * Sets the option from its text value.
   *
   * @returns false if the value is invalid
   */
  readonly write: (state: SentinelState, value: string) => boolean;
  /** Whether a change requires reconnecting to the other Sentinels. */
  readonly isCredential?: true;
}

function yesOrNo(name: 'resolveHostnames' | 'announceHostnames'): Setting {
  return {
    read: (state) => (state[name] ? 'yes' : 'no'),
    write: (state, value) => {
      const lower = value.toLowerCase();
      state[name] = lower === 'yes';
      return lower === 'yes' || lower === 'no';
    },
  };
}

function text(name: 'announceIp' | 'sentinelUser' | 'sentinelPass'): Setting {
  return {
    read: (state) => state[name],
    write: (state, value) => {
      state[name] = value;
      return true;
    },
  };
}

const PORT_MAX = 65_535;

const SETTINGS: Readonly<Record<string, Setting>> = {
  'resolve-hostnames': yesOrNo('resolveHostnames'),
  'announce-hostnames': yesOrNo('announceHostnames'),
  'announce-ip': text('announceIp'),
  'announce-port': {
    read: ({ announcePort }) => String(announcePort),
    write: (state, value) => {
      const port = parseInteger(value);
      if (port === null || port < 0 || port > PORT_MAX) return false;
      state.announcePort = port;
      return true;
    },
  },
  'sentinel-user': { ...text('sentinelUser'), isCredential: true },
  'sentinel-pass': { ...text('sentinelPass'), isCredential: true },
};

export function runConfig(me: Sentinel, words: readonly string[]): Reply {
  const [verb = '', name = '', value = ''] = words;
  if (verb.toLowerCase() === 'set' && words.length === 3) return configSetCommand(me, name, value);
  if (verb.toLowerCase() === 'get' && words.length === 2) return configGetCommand(me, name);
  return error('ERR Only SENTINEL CONFIG GET <option> / SET <option> <value> are supported.');
}

/** Source: sentinel.c, sentinelConfigSetCommand. */
function configSetCommand(me: Sentinel, name: string, value: string): Reply {
  const { state } = me;
  const setting = SETTINGS[name.toLowerCase()];
  if (setting === undefined)
    return error(`ERR Invalid argument '${printableArgument(name)}' to SENTINEL CONFIG SET`);
  const before = setting.read(state);
  if (!setting.write(state, value)) {
    setting.write(state, before);
    const words = `'${printableArgument(value)}' to SENTINEL CONFIG SET '${printableArgument(name)}'`;
    return error(`ERR Invalid value ${words}`);
  }
  const answer = flushConfigAndReply(me);
  if (setting.isCredential === true)
    for (const { link } of state.masters.flatMap(({ sentinels }) => sentinels)) closeLink(me, link);
  return answer;
}

/** Source: sentinel.c, sentinelConfigGetCommand. */
function configGetCommand({ state }: Sentinel, pattern: string): Reply {
  const found = Object.entries(SETTINGS).filter(([name]) => matchGlob(pattern, name, true));
  return { map: found.flatMap(([name, { read }]) => [name, read(state)]) };
}

/**
 * Converts a parameter name from camelCase to kebab-case, such as `infoPeriod` to `info-period`.
 */
function nameOf(period: string): string {
  return period.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Source: sentinel.c, sentinelSetDebugConfigParameters. */
export function setDebugConfigParameters({ state }: Sentinel, words: readonly string[]): Reply {
  const { periods } = state;
  const names = Object.keys(periods) as (keyof Periods)[];
  if (words.length === 0)
    return { map: names.flatMap((name) => [nameOf(name).toUpperCase(), String(periods[name])]) };
  for (let at = 0; at < words.length; at += 2) {
    const [option = '', value] = words.slice(at, at + 2);
    const name = names.find((each) => nameOf(each) === option.toLowerCase());
    if (name === undefined || value === undefined) {
      const text = 'ERR Unknown option or number of arguments for SENTINEL DEBUG';
      return error(`${text} '${printableArgument(option)}'`);
    }
    const ms = parseInteger(value);
    if (ms === null || ms <= 0) {
      const bad = `'${printableArgument(value)}' for SENTINEL DEBUG '${printableArgument(option)}'`;
      return error(`ERR Invalid argument ${bad}`);
    }
    periods[name] = ms;
  }
  return OK;
}
