import { formatList } from '../../../i18n/translate.ts';
import { useT } from '../../../i18n/useT.ts';
import { importFieldText } from '../../../files/importedTexts.ts';
import { differencesOf, type NamedConf } from '../../../twin/texts/gather.ts';
import type { Mode } from '../../../protocol/deployment.ts';
import { NumberField } from '../../../ui/NumberField.tsx';
import { ConfVerdict } from './ConfVerdict.tsx';
import { configRows, TIMEOUT_ROW, type ConfigRow } from './configRows.ts';
import styles from './SetupDialog.module.css';
import type { ServerName } from '../../../protocol/servers/serverNames.ts';

interface ConfigFieldsProps {
  readonly config: Readonly<Record<string, string>>;
  readonly onChange: (config: Readonly<Record<string, string>>) => void;
}

interface AllConfigProps extends ConfigFieldsProps {
  readonly mode: Mode;
  readonly server: ServerName;
  /** The files that the settings were imported from. */
  readonly confs: readonly NamedConf[];
}

/**
 * Form fields for every directive except the node timeout, which appears earlier in the form, and
 * an input for importing a configuration file.
 */
export function ConfigFields({ mode, server, config, confs, onChange }: AllConfigProps) {
  const t = useT();
  const names = formatList(t, differencesOf(confs));
  return (
    <>
      <textarea
        className={styles.conf}
        rows={2}
        spellCheck={false}
        aria-label={t('setup.conf')}
        placeholder={t('setup.conf')}
        onChange={(event) => void importFieldText('settings', event.target.value)}
      />
      <output className={styles.taken}>
        {confs.map(({ source, kind, conf }) => (
          <div key={`${source} ${kind}`}>
            {confs.length > 1 && <strong>{source}</strong>}
            <ConfVerdict conf={conf} server={server} />
          </div>
        ))}
        {names !== '' && <p>{t('setup.confDiffers', { names })}</p>}
      </output>
      {configRows(mode)
        .filter((row) => row !== TIMEOUT_ROW)
        .map((row) => (
          <ConfigField key={row.directive} row={row} config={config} onChange={onChange} />
        ))}
    </>
  );
}

/** A field for one directive, labelled with its name and a description. */
export function ConfigField({
  row: { directive, kind, min, max, fallback },
  config,
  onChange,
}: ConfigFieldsProps & { readonly row: ConfigRow }) {
  const t = useT();
  const value = config[directive] ?? fallback;
  const set = (text: string) => onChange({ ...config, [directive]: text });
  const words = t(`setup.cfg_${directive.replaceAll('-', '_')}` as 'setup.cfg_appendonly');
  if (kind === 'switch')
    return (
      <label className={styles.check}>
        <input
          type="checkbox"
          checked={value === 'yes'}
          onChange={(event) => set(event.target.checked ? 'yes' : 'no')}
        />
        <span>
          {words} <code className={styles.directive}>{directive}</code>
        </span>
      </label>
    );
  return (
    <NumberField
      label={words}
      value={value}
      min={min}
      max={max}
      rangeText={directive}
      onChange={set}
    />
  );
}
