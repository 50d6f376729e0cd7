import { useT, type T } from '../../shared/language/useT.ts';
import { FAULT_ACTIONS, FAULT_KEYS, FAULT_ACTION_SPECS } from '../../../store/faultActions.ts';
import { Kbd } from '../../../ui/Kbd.tsx';
import type { KeyGroup, Panel } from '../../shared/panels/Panel.ts';
import styles from './HelpDialog.module.css';

type Rows = KeyGroup['rows'];

/** Lists all shortcuts: the global ones, and those of each panel while it has the focus. */
export function KeyList({ panels }: { readonly panels: readonly Panel[] }) {
  const t = useT();
  return (
    <>
      <h3 className={styles.title}>{t('help.keys')}</h3>
      <Keys rows={pageKeys(t, panels)} />
      {panels.map(({ name, keys }) => keys && <PanelKeys key={name} group={keys(t)} />)}
    </>
  );
}

function PanelKeys({ group }: { readonly group: KeyGroup }) {
  return (
    <>
      <h3 className={styles.title}>{group.title}</h3>
      <Keys rows={group.rows} />
    </>
  );
}

function Keys({ rows }: { readonly rows: Rows }) {
  return (
    <dl className={styles.keys}>
      {rows.map(([keys, name]) => (
        <div key={keys} className={styles.key}>
          <dt>
            <Kbd keys={keys} />
          </dt>
          <dd>{name}</dd>
        </div>
      ))}
    </dl>
  );
}

function pageKeys(t: T, panels: readonly Panel[]): Rows {
  const tabKeys = panels.flatMap(({ place }) => (place.at === 'centre' ? [place.key] : []));
  return [
    ['Space', t('help.key_space')],
    ['Enter', t('help.key_enter')],
    ['M T E', t('help.key_step')],
    ['. ,', t('help.key_again')],
    ['PgUp PgDn', t('help.key_moment')],
    ['End', t('topbar.toNow')],
    ['− +', t('help.key_speed')],
    [tabKeys.toSorted().join(' '), t('help.key_tabs')],
    ['← ↑ → ↓', t('help.key_node')],
    ['Shift ↑ ↓', t('help.key_side')],
    ['Shift F10', t('help.key_menu')],
    ...faultKeys(t),
    ['D', t('help.key_wall')],
    ['/', t('help.key_console')],
    ['Ctrl C', t('help.key_interrupt')],
    ['Mod Z', t('undo.undo')],
    ['Mod Shift Z', t('undo.redo')],
    ['G', t('topbar.place_learn')],
    ['Z', t('topbar.present')],
    ['Esc', t('help.key_escape')],
    ['Mod K', t('help.key_palette')],
  ];
}

function faultKeys(t: T): Rows {
  return FAULT_KEYS.map((keys) => {
    const sharing = FAULT_ACTIONS.filter((action) => FAULT_ACTION_SPECS[action].keys === keys);
    return [keys, sharing.map((action) => t(`fault.name_${action}`)).join(' / ')];
  });
}
