import { Download } from 'lucide-react';
import type { PropsWithChildren } from 'react';
import { useT } from '../language/useT.ts';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import styles from './SaveChart.module.css';
import { saveChartAs, type ChartForm, type SavedChart } from './saveChartAs.ts';
import { useSession } from '../../../store/session/context.ts';

/**
 * The button beside a chart that saves the chart as SVG or PNG, or its data as CSV if it has any.
 * Its children are menu items for further formats.
 */
export function SaveChart({ children, ...saved }: PropsWithChildren<SavedChart>) {
  const t = useT();
  const label = t('picture.save', { title: saved.title });
  return (
    <DropMenu
      look="quiet"
      className={styles.trigger}
      label={label}
      head={label}
      trigger={<Download size={15} aria-hidden />}
    >
      <SaveItems {...saved} />
      {children}
    </DropMenu>
  );
}

/** One menu item for each format in which the chart can be saved. */
export function SaveItems(saved: SavedChart) {
  const session = useSession();
  const t = useT();
  const forms: readonly ChartForm[] = saved.rows ? ['svg', 'png', 'csv'] : ['svg', 'png'];
  return forms.map((form) => (
    <DropItem
      key={form}
      note={t(`picture.${form}`)}
      onSelect={() => void saveChartAs(session, saved, form, t)}
    >
      {form.toUpperCase()}
    </DropItem>
  ));
}
