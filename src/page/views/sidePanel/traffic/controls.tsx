/** The controls of the Clients panel. Each gesture gives the run one input. */
import { formatBytes, formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { WorkloadSetup } from '../../../../model/protocol/RunSetup.ts';
import { setWorkload } from '../../../store/actions.ts';
import { nextSummary } from '../../../store/nextSummary.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { Segmented } from '../../../ui/Segmented.tsx';
import { Slider } from '../../shared/controls/Slider.tsx';
import styles from './Traffic.module.css';
import { SLIDERS, UNLIMITED_RATE, type TrafficSetting } from './trafficSettings.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';
import { useSession } from '../../../store/session/context.ts';

type SliderName = keyof typeof SLIDERS;

/** The workload that was sent but not reported back yet. The next change must not undo it. */
const changeOf = perRun(() => ({ pending: null as WorkloadSetup | null }));

/** @returns false if the simulation rejected the value */
export async function applySetting<Value>(
  session: RunSession,
  setting: TrafficSetting<Value>,
  value: Value,
): Promise<boolean> {
  const change = changeOf(session);
  const workload = change.pending ?? presentWorkload(session);
  if (workload === null) return false;
  const changed = (change.pending = setting.write(workload, value));
  const forget = (): void => {
    if (change.pending === changed) change.pending = null;
  };
  const isAccepted = await setWorkload(session, changed);
  if (isAccepted) void nextSummary(session).then(forget);
  else forget();
  return isAccepted;
}

export function SettingSlider({
  name,
  workload,
}: {
  readonly name: SliderName;
  readonly workload: WorkloadSetup;
}) {
  const session = useSession();
  const t = useT();
  const setting = SLIDERS[name];
  return (
    <Slider
      className={styles.field}
      name={t(`traffic.${name}`)}
      help={t(`traffic.help_${name}`)}
      stops={setting.values}
      value={setting.read(workload)}
      format={(value) => formatValue(t, name, value)}
      apply={(value) => applySetting(session, setting, value)}
    />
  );
}

function formatValue(t: T, name: SliderName, value: number): string {
  const many = formatInteger(value);
  switch (name) {
    case 'rate':
      return value === UNLIMITED_RATE ? t('traffic.unlimited') : `${many}/s`;
    case 'readPercent':
    case 'hotPercent':
      return t('cards.percent', { percent: value });
    case 'valueBytes':
      return `${many} B`;
    case 'data':
      return formatBytes(value);
    case 'ttlSeconds':
      return value === 0 ? t('traffic.none') : `${many} s`;
    case 'largeKeyFields':
      return value === 0 ? t('traffic.none') : t('traffic.fields', { many });
    case 'timeoutMs':
      return value === 0 ? t('traffic.libraryDefault') : `${many} ms`;
    case 'waitMs':
      return value === 0 ? t('traffic.none') : `${many} ms`;
    case 'clients':
    case 'queueMax':
      return many;
  }
}

interface ChoicesProps<Value> {
  readonly label: string;
  readonly values: readonly Value[];
  readonly chosen: Value;
  readonly nameOf: (value: Value) => string;
  readonly apply: (value: Value) => unknown;
}

export function Choices<Value extends string>({
  label,
  values,
  chosen,
  nameOf,
  apply,
}: ChoicesProps<Value>) {
  return (
    <div className={styles.choices}>
      <div aria-hidden="true">{label}</div>
      <Segmented label={label} options={values} value={chosen} nameOf={nameOf} onChange={apply} />
    </div>
  );
}
