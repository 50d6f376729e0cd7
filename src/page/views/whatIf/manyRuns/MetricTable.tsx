import { useT } from '../../shared/language/useT.ts';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import styles from './Answer.module.css';
import { metricRows } from '../../../../text/sentences/manyRuns/metricRows.ts';
import { metricTitle } from '../../../../text/sentences/metrics/metricTexts.ts';

/** A table of each configuration's metrics in every fault scenario. */
export function MetricTable({ many }: { readonly many: ManyRuns }) {
  const t = useT();
  const { metrics, cases } = metricRows(t, many);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- on a phone it scrolls sideways, by keys too
    <section className={styles.table} aria-label={t('runs.allFigures')} tabIndex={0}>
      <h3>{t('runs.allFigures')}</h3>
      <table>
        {cases.map(({ name, choices }, inCase) => (
          <tbody key={inCase}>
            <tr className={styles.head}>
              <th scope="rowgroup">{name}</th>
              {metrics.map((metric) => (
                <th key={metric} scope="col" colSpan={2}>
                  <span className={inCase > 0 ? 'visually-hidden' : undefined}>
                    {metricTitle(t, metric)}
                  </span>
                </th>
              ))}
            </tr>
            {choices.map((choice, index) => (
              <tr key={index}>
                <th scope="row">{choice.name}</th>
                {choice.cells.flatMap(([median, range], at) => [
                  <td key={`median ${at}`} className={styles.median}>
                    {median}
                  </td>,
                  <td key={`range ${at}`} className={styles.quiet}>
                    {range}
                  </td>,
                ])}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </section>
  );
}
