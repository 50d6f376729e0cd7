import { discardImported } from '../../../files/importedTexts.ts';
import type { Gathered } from '../../../twin/texts/gather.ts';
import { usesHostnames } from '../../../twin/plan/TwinLayout.ts';
import { planOf } from '../../../twin/plan/planOf.ts';
import { runAssumptions } from '../../../twin/plan/runAssumptions.ts';
import type { TwinRun } from '../../../twin/plan/TwinRun.ts';
import { withVersionAssumptions } from '../../../twin/plan/withVersionAssumptions.ts';
import { useT, type T } from '../../../i18n/useT.ts';
import { Button } from '../../../ui/Button.tsx';
import { ConfVerdict } from './ConfVerdict.tsx';
import styles from './SetupDialog.module.css';
import { layoutOf, runOf, twinRunOf, type SetupForm } from './setupForm.ts';
import { findProblems } from './setupProblems.ts';
import { describeFact } from '../../../sentences/texts/textWords.ts';

/** Maximum number of addresses to list, which is enough for users to recognize their deployment. */
const ADDRESSES_SHOWN = 60;

interface ImportedDeploymentProps {
  readonly form: SetupForm;
  readonly gathered: Gathered;
}

/** Shows the nodes that the imported texts describe, and everything that had to be assumed. */
export function ImportedDeployment({ form, gathered }: ImportedDeploymentProps) {
  const t = useT();
  const layout = layoutOf(form);
  const { watched } = gathered;
  const hasNoMaster = watched?.conf.sentinels?.masters.length === 0;
  if (layout === null && !hasNoMaster) return null;
  const isValid = layout !== null && findProblems(form).length === 0;
  const twin = isValid ? twinRunOf(form) : null;
  const addresses = twin ? addressesOf(form, twin, t) : [];
  const planned = layout === null ? [] : (planOf(gathered, form.server)?.assumptions ?? []);
  const more = addresses.length - ADDRESSES_SHOWN;
  const assumptions = [
    ...(twin ? withVersionAssumptions(planned, twin) : planned),
    ...(isValid ? runAssumptions(runOf(form)) : []),
  ].map((fact) => describeFact(t, fact));
  return (
    <section className={styles.file} aria-label={t('setup.importedTitle')}>
      <header className={styles.fileHead}>
        <strong>{t('setup.importedTitle')}</strong>
        <Button onClick={() => discardImported('topology')}>{t('setup.replayRemove')}</Button>
      </header>
      {hasNoMaster && <p className={styles.wrong}>{t('setup.fileNoMaster')}</p>}
      <p>
        {addresses.slice(0, ADDRESSES_SHOWN).join(', ')}
        {more > 0 && ` ${t('setup.nodesMore', { more })}`}
      </p>
      {layout?.mode === 'sentinel' && usesHostnames(layout) && <p>{t('setup.fileNames')}</p>}
      {watched !== null && (
        <output className={styles.taken}>
          <ConfVerdict conf={watched.conf} />
        </output>
      )}
      {assumptions.length > 0 && <strong>{t('setup.assumptions')}</strong>}
      <ul className={styles.assumptions}>
        {assumptions.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </section>
  );
}

function addressesOf(form: SetupForm, { places }: TwinRun, t: T): readonly string[] {
  if (places.length > 0)
    return places.map(([address, node]) => t('setup.filePlace', { address, node }));
  return form.layout?.nodes?.map(({ ip, port }) => `${ip}:${port}`) ?? [];
}
