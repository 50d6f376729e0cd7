import { chooseDeployment, useDeployments } from '../../../files/importedTexts.ts';
import { useT } from '../../../i18n/useT.ts';
import styles from './SetupDialog.module.css';

/** Lets the user choose one of several imported deployments, because a run simulates only one. */
export function DeploymentChoice() {
  const t = useT();
  const { deployments, chosen } = useDeployments();
  if (deployments.length < 2) return null;
  return (
    <label className={styles.choice}>
      {t('setup.importedChoice', { deployments: deployments.length })}
      <select value={chosen} onChange={({ target }) => chooseDeployment(Number(target.value))}>
        {deployments.map(({ deployment: { name } }, index) => (
          <option key={name} value={index}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}
