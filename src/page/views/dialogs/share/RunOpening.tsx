import { useT } from '../../shared/language/useT.ts';
import styles from './ShareDialog.module.css';
import { STARTS, startTimeOf } from './shareFrom.ts';
import type { RunToShare } from './useSharedRun.ts';
import { useSession } from '../../../store/session/context.ts';

/** The fields for the title of a shared run, and for the time at which it opens. */
export function RunOpening({ run }: { readonly run: RunToShare }) {
  const session = useSession();
  const t = useT();
  return (
    <>
      <label className={styles.label} htmlFor="share-title">
        {t('share.name')}
      </label>
      <input
        id="share-title"
        className={styles.name}
        maxLength={200}
        placeholder={t(run.isTitlePending ? 'runResult.pending' : 'share.nameHint')}
        value={run.title}
        onChange={(event) => run.setTitle(event.target.value)}
      />
      <fieldset className={styles.starts}>
        <legend className={styles.label}>{t('share.start')}</legend>
        {STARTS.map((one) => (
          <label key={one}>
            <input
              type="radio"
              name="share-start"
              checked={run.start === one}
              disabled={startTimeOf(session, one, run.nowUs) === null}
              onChange={() => run.setStart(one)}
            />
            {t(`share.start_${one}`)}
          </label>
        ))}
      </fieldset>
    </>
  );
}
