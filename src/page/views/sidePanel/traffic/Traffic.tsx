import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT } from '../../shared/language/useT.ts';
import type { WorkloadSetup } from '../../../../model/protocol/RunSetup.ts';
import { SERVER_SIZES, SMALL_SERVER } from '../../../../model/protocol/ServerSize.ts';
import { giveInput, setWorkload } from '../../../store/actions.ts';
import { Fold } from '../../../ui/Fold.tsx';
import { LIBRARY_NAMES } from '../../shared/labels/libraryNames.ts';
import { applySetting, Choices, SettingSlider } from './controls.tsx';
import styles from './Traffic.module.css';
import { FILLS_ON_MISS, KEYS, LIBRARY, READ_FROM } from './trafficSettings.ts';
import { InstancesControl } from './InstancesControl.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

const FOLDED_SLIDERS = [
  'valueBytes',
  'ttlSeconds',
  'largeKeyFields',
  'clients',
  'queueMax',
  'timeoutMs',
  'waitMs',
] as const;

/** The settings of the generated traffic, and the server size. */
export function Traffic({ workload }: { readonly workload: WorkloadSetup }) {
  const t = useT();
  return (
    <>
      <ServerSizeChoice />
      {workload.replay === null ? (
        <>
          <MainSettings workload={workload} />
          <FoldedSettings workload={workload} />
          {workload.traffic === undefined && workload.clients > 0 && (
            <p className={styles.note}>{t('traffic.waitsForReplies')}</p>
          )}
        </>
      ) : (
        <p className={styles.note}>{t('traffic.replay')}</p>
      )}
    </>
  );
}

function ServerSizeChoice() {
  const session = useSession();
  const t = useT();
  const chosen = useRun(({ summary }) => summary?.load.serverSize ?? 'full');
  const rate = formatInteger(SMALL_SERVER.requestsPerSecond);
  return (
    <div className={styles.size}>
      <Choices
        label={t('traffic.size')}
        values={SERVER_SIZES}
        chosen={chosen}
        nameOf={(size) => t(`traffic.size_${size}`)}
        apply={(size) => giveInput(session, { type: 'servers.size', size })}
      />
      <p className={styles.note}>
        {t('traffic.sizeNote', { rate, memory: SMALL_SERVER.memoryBytes / 2 ** 20 })}
      </p>
    </div>
  );
}

function MainSettings({ workload }: { readonly workload: WorkloadSetup }) {
  const session = useSession();
  const t = useT();
  const keys = KEYS.read(workload);
  return (
    <>
      <SettingSlider name="rate" workload={workload} />
      <SettingSlider name="readPercent" workload={workload} />
      <Choices
        label={t('traffic.keys')}
        values={KEYS.values}
        chosen={keys}
        nameOf={(pattern) => t(`traffic.keys_${pattern}`)}
        apply={(pattern) => applySetting(session, KEYS, pattern)}
      />
      {(keys === 'hot' || keys === 'tag') && (
        <SettingSlider name="hotPercent" workload={workload} />
      )}
      <Choices
        label={t('traffic.readFrom')}
        values={READ_FROM.values}
        chosen={READ_FROM.read(workload)}
        nameOf={(from) => t(`traffic.readFrom_${from}`)}
        apply={(from) => applySetting(session, READ_FROM, from)}
      />
      <SettingSlider name="data" workload={workload} />
      <InstancesControl
        value={workload.instances ?? 1}
        onChange={(instances) => setWorkload(session, { ...workload, instances })}
      />
    </>
  );
}

function FoldedSettings({ workload }: { readonly workload: WorkloadSetup }) {
  const session = useSession();
  const t = useT();
  return (
    <Fold title={t('traffic.more')}>
      <label className={styles.check}>
        <input
          type="checkbox"
          checked={FILLS_ON_MISS.read(workload)}
          onChange={({ target }) => void applySetting(session, FILLS_ON_MISS, target.checked)}
        />
        {t('traffic.fillsOnMiss')}
      </label>
      {FOLDED_SLIDERS.map((name) => (
        <SettingSlider key={name} name={name} workload={workload} />
      ))}
      <label className={styles.field}>
        {t('traffic.library')}
        <select
          value={LIBRARY.read(workload)}
          onChange={({ target }) =>
            void applySetting(session, LIBRARY, LIBRARY.values[target.selectedIndex] ?? 'generic')
          }
        >
          {LIBRARY.values.map((library) => (
            <option key={library} value={library}>
              {library === 'generic' ? t('traffic.generic') : LIBRARY_NAMES[library]}
            </option>
          ))}
        </select>
      </label>
    </Fold>
  );
}
