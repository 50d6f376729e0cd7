import { useT } from '../../shared/language/useT.ts';
import {
  sitesOf,
  withNodeInSite,
  withSiteCount,
  withSiteLatency,
} from '../../../../analysis/runs/experiments/editQuestion.ts';
import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { Fold } from '../../../ui/Fold.tsx';
import { NumberInput, type FieldsProps } from './fields.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Runs.module.css';

const COUNTS = [1, 2, 3];

/** Shows the sites and their nodes. Clicking a node moves it to the next site. */
export function SiteFields({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { names, roundTripMs } = sitesOf(question);
  return (
    <Fold title={t('runs.where')} note={t('runs.sites', { count: Math.max(1, names.length) })}>
      <div className={styles.editor}>
        <div className={styles.line}>
          {COUNTS.map((count) => (
            <button
              key={count}
              type="button"
              className={styles.chip}
              aria-pressed={count === Math.max(1, names.length)}
              onClick={() => editQuestion(workspace, withSiteCount(question, count))}
            >
              {t('runs.sites', { count })}
            </button>
          ))}
        </div>
        {names.map((nodes, index) => {
          const site = ((index + 1) % names.length) + 1;
          return (
            <div key={index} className={styles.nodes}>
              {t('runs.site', { site: index + 1 })}
              {nodes.map((name) => (
                <button
                  key={name}
                  type="button"
                  className={styles.chip}
                  title={t('runs.moveNode', { name, site })}
                  aria-label={t('runs.moveNode', { name, site })}
                  onClick={() => editQuestion(workspace, withNodeInSite(question, name, site))}
                >
                  {name}
                </button>
              ))}
            </div>
          );
        })}
        {names.length > 1 && (
          <NumberInput
            label={t('runs.roundTrip')}
            value={roundTripMs}
            min={0}
            max={10_000}
            onChange={(ms) => editQuestion(workspace, withSiteLatency(question, ms))}
          />
        )}
      </div>
    </Fold>
  );
}
