/** The settings that a reader of a run's figure can change. Each value repeats the run's inputs. */
import { settingLine, settingOf } from '../../../analysis/runs/compare/differences.ts';
import { suggestedSettings } from '../../../analysis/runs/compare/suggestedSettings.ts';
import { tooLargeToCompare } from '../../../analysis/runs/compare/tooLargeToCompare.ts';
import { withSettings } from '../../../analysis/runs/compare/withSettings.ts';
import { isBreaking } from '../../../analysis/runs/headline/faultKindIn.ts';
import { settingIn, withSettingsInSetup } from '../../../analysis/runs/withSettingsInSetup.ts';
import type { FigureSetting } from '../../../model/formats/figures/Figure.ts';
import { reading } from '../../../model/formats/InputError.ts';
import { REPLICATION_DELAY } from '../../../model/formats/settings/readExperimentSettings.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import type { PairedRun } from '../../../model/protocol/RunPair.ts';
import { SERVER_LABELS, type ServerName } from '../../../model/protocol/servers/serverNames.ts';
import { isTerminalInput } from '../../../model/protocol/terminal/TerminalInput.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';

export interface RunControl extends FigureSetting {
  readonly name: string;
  /** The run with each of the values. */
  readonly runs: readonly PairedRun[];
}

const TIMEOUTS = ['cluster-node-timeout', 'down-after-milliseconds'];
const NAMES = [...TIMEOUTS, REPLICATION_DELAY, 'min-replicas-to-write', 'appendonly', 'server'];
/** The other settings have the values that Compare suggests. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  [REPLICATION_DELAY]: ['0', '100', '500', '1000'],
  server: ['redis-7.0', 'redis-8.8', 'valkey-9.1'] satisfies ServerName[],
};
/** The other settings are labelled with their directives. */
const LABELS: Readonly<Record<string, LocalizedText>> = {
  [REPLICATION_DELAY]: { en: 'Replication delay', zh: '复制延迟' },
  server: { en: 'Server', zh: '服务器' },
};

/** A run with a terminal has none, because a typed line can set anything. */
export function listRunControls(given: PairedRun): readonly RunControl[] {
  const hasTerminal = given.inputs.some(({ input }) => isTerminalInput(input));
  if (hasTerminal || given.setup.processes.length === 0 || tooLargeToCompare(given) !== null)
    return [];
  const run = withSettingsInSetup(given);
  const suggested = { ...suggestedSettings(run), ...VALUES };
  return NAMES.flatMap((name) => {
    const values = suggested[name];
    if (values === undefined || isOverridden(run, name)) return [];
    const control = reading(() => controlOf(run, name, values));
    return control.ok ? (control.value ?? []) : [];
  });
}

/** Whether an input that cannot be left out would make the control's value untrue. */
function isOverridden({ inputs }: PairedRun, name: string): boolean {
  return inputs.some(({ input }) => {
    if (input.type === 'replica.slow') return name === REPLICATION_DELAY;
    if (input.type === 'rollout.start') return name === 'server' && input.server !== undefined;
    const isText = input.type === 'console.command' || input.type === 'node.configure';
    return isText && JSON.stringify(input).toLowerCase().includes(name);
  });
}

/** @throws InputError if the deployment does not accept one of the values */
function controlOf(run: PairedRun, name: string, offered: readonly string[]): RunControl | null {
  const isDelay = name === REPLICATION_DELAY;
  const own = isDelay ? String(delayAtFaultUs(run) / 1_000) : settingOf(run.setup, name);
  if (own === null) return null;
  const values = [...new Set([...offered, own])].toSorted(
    (a, b) => Number(a) - Number(b) || a.localeCompare(b, 'en'),
  );
  const runs = values.map((value) =>
    isDelay ? withDelay(run, Math.round(Number(value) * 1_000)) : withValue(run, name, value),
  );
  if (!isDelay && runs.some(({ setup }, at) => settingOf(setup, name) !== values[at])) return null;
  return {
    name,
    label: LABELS[name] ?? { en: name, zh: name },
    values: values.map((value) => textOf(name, value)).map((text) => ({ en: text, zh: text })),
    initial: values.indexOf(own),
    runs,
  };
}

function withValue({ setup, inputs }: PairedRun, name: string, value: string): PairedRun {
  const others = inputs.filter(({ input }) => settingIn(input, setup)?.name !== name);
  return withSettings({ setup, inputs: others }, settingLine(name, value));
}

/** The delay holds for the whole run, so that the control is true at every step. */
function withDelay({ setup, inputs }: PairedRun, delayUs: number): PairedRun {
  const delay: TimedInput = { atUs: 0, input: { type: 'replication.delay', delayUs } };
  const others = inputs.filter(({ input }) => input.type !== 'replication.delay');
  return { setup, inputs: delayUs === 0 ? others : [delay, ...others] };
}

function delayAtFaultUs({ inputs }: PairedRun): number {
  const all = inputs.map(({ input }) => input);
  const faultAt = all.findIndex(isBreaking);
  const early = faultAt < 0 ? all : all.slice(0, faultAt);
  return early.findLast((input) => input.type === 'replication.delay')?.delayUs ?? 0;
}

function textOf(name: string, value: string): string {
  if (name === 'server') return SERVER_LABELS[value as ServerName];
  return name === REPLICATION_DELAY || TIMEOUTS.includes(name) ? `${value} ms` : value;
}
