import { useT, type T } from '../../shared/language/useT.ts';
import { MODES } from '../../../../model/protocol/deployment.ts';
import { CLIENT_LIBRARIES, type MachineName } from '../../../../model/protocol/RunSetup.ts';
import { SERVER_LABELS, SERVER_NAMES } from '../../../../model/protocol/servers/serverNames.ts';
import { forgetTraffic } from '../../../files/importedTraffic.ts';
import type { parseReplay } from '../../../../model/formats/replay/parseReplay.ts';
import { INSTANCES_MAX } from '../../../../model/protocol/limits.ts';
import { useLayout } from '../../../store/layout.ts';
import { Fold } from '../../../ui/Fold.tsx';
import { LIBRARY_NAMES } from '../../shared/labels/libraryNames.ts';
import { Choice } from './Choice.tsx';
import { ConfigField, ConfigFields } from './ConfigFields.tsx';
import { TIMEOUT_ROW } from './configRows.ts';
import { ReplayField } from './ReplayField.tsx';
import { NumberRows } from './NumberRows.tsx';
import styles from './SetupDialog.module.css';
import { canSettle, configOf, formOnServer, type SetupForm } from './setupForm.ts';
import { NETWORK_ROWS, START_ROWS, topologyRows, WORKLOAD_ROWS } from './setupRows.ts';
import { SupervisorFields } from './SupervisorFields.tsx';

const MACHINES: readonly MachineName[] = ['typical', 'recorded', 'contended', 'free'];

interface PartProps {
  readonly form: SetupForm;
  readonly onChange: (part: Partial<SetupForm>) => void;
}

interface SetupPartsProps extends PartProps {
  /**
   * The Redis commands that were parsed from the user's imported text and will be replayed as the
   * workload, or null if there are none.
   */
  readonly parsed: ReturnType<typeof parseReplay> | null;
}

/**
 * The form's sections: first the failover mode and its key settings, then the rest, collapsed with
 * a summary of their values.
 */
export function SetupParts(props: SetupPartsProps) {
  const { form, parsed, onChange } = props;
  const t = useT();
  const section = useLayout((layout) => layout.setupSection);
  const { mode, server } = form;
  const setConfig = (config: SetupForm['config']) => onChange({ config });
  return (
    <>
      <Choice
        label={t('setup.mode')}
        value={mode}
        options={MODES.map((one) => [one, t(`topbar.mode_${one}`)])}
        onChange={(chosen) => onChange({ mode: chosen })}
      />
      <Choice
        label={t('topbar.server')}
        value={server}
        options={SERVER_NAMES.map((one) => [one, SERVER_LABELS[one]])}
        onChange={(chosen) => onChange(formOnServer(form, chosen))}
      />
      <NumberRows rows={topologyRows(mode, form.hasShards)} form={form} onChange={onChange} />
      {mode === 'cluster' && (
        <ConfigField row={TIMEOUT_ROW} config={form.config} onChange={setConfig} />
      )}
      <Fold title={t('setup.config')} note={configNote(form, t)} isWanted={section === 'config'}>
        <ConfigFields mode={mode} config={form.config} onChange={setConfig} />
      </Fold>
      <SupervisorFields
        stated={form.supervision}
        onChange={(supervision) => onChange({ supervision })}
      />
      <Fold title={t('setup.network')} note={networkNote(form, t)} isWanted={section === 'network'}>
        <NumberRows rows={NETWORK_ROWS} form={form} onChange={onChange} />
        {canPlaceClients(form) && (
          <Check
            label={t('setup.clientSites')}
            checked={form.hasClientSites}
            onChange={(hasClientSites) => onChange({ hasClientSites })}
          />
        )}
        <Machine form={form} onChange={onChange} />
      </Fold>
      <WorkloadPart form={form} onChange={onChange} />
      <Fold title={t('setup.replay')} isOpen={parsed !== null || form.replay !== null}>
        <ReplayField
          parsed={parsed}
          hasReplay={form.replay !== null}
          isCluster={mode === 'cluster'}
          onRemove={() => {
            forgetTraffic();
            onChange({ replay: null });
          }}
        />
      </Fold>
      <Fold title={t('setup.more')} note={startNote(form, t)}>
        <Start form={form} onChange={onChange} />
      </Fold>
    </>
  );
}

function WorkloadPart({ form, onChange }: Pick<SetupPartsProps, 'form' | 'onChange'>) {
  const t = useT();
  const section = useLayout((layout) => layout.setupSection);
  return (
    <Fold
      title={t('setup.workload')}
      note={workloadNote(form, t)}
      isWanted={section === 'workload'}
    >
      <Library form={form} onChange={onChange} />
      <NumberRows rows={WORKLOAD_ROWS} form={form} onChange={onChange} />
      <Check
        label={t('setup.readFromReplicas')}
        checked={form.readFromReplicas}
        onChange={(readFromReplicas) => onChange({ readFromReplicas })}
      />
      {form.mode === 'sentinel' && (
        <Check
          label={t('setup.fixedAddress')}
          checked={form.fixedAddress}
          onChange={(fixedAddress) => onChange({ fixedAddress })}
        />
      )}
    </Fold>
  );
}

/**
 * Summarizes the non-default directives, except the node timeout and `cluster-enabled`, which the
 * form shows elsewhere.
 */
function configNote(form: SetupForm, t: T): string {
  const changed = Object.entries(configOf(form)).filter(
    ([directive]) => directive !== TIMEOUT_ROW.directive && directive !== 'cluster-enabled',
  );
  if (changed.length === 0) return t('setup.noteDefaults');
  return changed.map(([directive, value]) => `${directive} ${value}`).join(', ');
}

function canPlaceClients({ numbers, sites }: SetupForm): boolean {
  const count = Number(numbers.sites);
  return count > 1 && (count <= INSTANCES_MAX || sites?.ofInstance !== undefined);
}

function networkNote({ numbers, machine }: SetupForm, t: T): string {
  const { latency, loss, sites } = numbers;
  const note = t('setup.noteNetwork', { latency, loss, machine: t(`setup.machine_${machine}`) });
  return Number(sites) > 1 ? `${t('setup.noteSites', { sites })}, ${note}` : note;
}

function workloadNote({ numbers }: SetupForm, t: T): string {
  return t('setup.noteWorkload', { clients: numbers.clients, rate: numbers.rate });
}

function startNote(form: SetupForm, t: T): string {
  const { mode, numbers, startsUnjoined, isCold } = form;
  return [
    t('setup.noteSeed', { seed: numbers.seed }),
    ...(numbers.emptyNodes === '0'
      ? []
      : [t('setup.noteEmpty', { count: Number(numbers.emptyNodes) })]),
    ...(startsUnjoined && mode === 'cluster' ? [t('setup.noteStrangers')] : []),
    ...(canSettle(form) ? [t(isCold ? 'setup.noteCold' : 'setup.noteSettled')] : []),
  ].join(', ');
}

/** Fields for the seed, and for whether the nodes start as a formed cluster. */
function Start({ form, onChange }: PartProps) {
  const t = useT();
  return (
    <>
      <NumberRows rows={START_ROWS} form={form} onChange={onChange} />
      {form.mode === 'cluster' && (
        <Check
          label={t('setup.strangers')}
          checked={form.startsUnjoined}
          onChange={(startsUnjoined) => onChange({ startsUnjoined })}
        />
      )}
      {canSettle(form) && (
        <Check
          label={t('setup.cold')}
          checked={form.isCold}
          onChange={(isCold) => onChange({ isCold })}
        />
      )}
    </>
  );
}

function Machine({ form, onChange }: PartProps) {
  const t = useT();
  return (
    <Choice
      label={t('setup.machine')}
      value={form.machine}
      options={MACHINES.map((one) => [one, t(`setup.machine_${one}`)])}
      onChange={(machine) => onChange({ machine })}
    />
  );
}

/** Selects the library that the clients imitate. */
function Library({ form, onChange }: PartProps) {
  const t = useT();
  return (
    <label className={styles.choice}>
      {t('setup.library')}
      <select
        value={form.library ?? ''}
        onChange={({ target: { value } }) =>
          onChange({ library: CLIENT_LIBRARIES.find((library) => library === value) ?? null })
        }
      >
        <option value="">{t('setup.libraryOurs')}</option>
        {CLIENT_LIBRARIES.map((library) => (
          <option key={library} value={library}>
            {LIBRARY_NAMES[library]}
          </option>
        ))}
      </select>
    </label>
  );
}

interface CheckProps {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}

function Check({ label, checked, onChange }: CheckProps) {
  return (
    <label className={styles.check}>
      <input
        type="checkbox"
        checked={checked}
        onChange={(event) => onChange(event.target.checked)}
      />
      {label}
    </label>
  );
}
