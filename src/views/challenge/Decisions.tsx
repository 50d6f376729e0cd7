import type { DesignChallenge } from '../../formats/lessons/Challenge.ts';
import { useT } from '../../i18n/useT.ts';
import { describeChoice } from '../../sentences/runs/describeQuestion.ts';
import { chooseDesign, useAttempt } from '../../store/challenge/playChallenge.ts';
import { useLocalized } from '../labels/useLocalized.ts';
import styles from './Challenge.module.css';
import { nodesBySite } from '../../formats/setup/sites.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';

/** A select box for each decision of a design challenge. */
export function Decisions({ challenge }: { readonly challenge: DesignChallenge }) {
  const t = useT();
  const localize = useLocalized();
  const design = useAttempt((attempt) => attempt.design);
  const nameOf = useNameOf();
  const setup = useRun((run) => run.setup);
  // The topology of a small deployment does not show its sites.
  const sites = (setup ? nodesBySite(setup, setup.processes.length) : []).map((nodes, at) =>
    t('challenge.site', { site: at + 1, nodes: nodes.map(nameOf).join(t('runs.comma')) || '–' }),
  );
  const choose = (at: number, option: number): void =>
    void chooseDesign({ options: design.options.with(at, option) });
  return (
    <div className={styles.decisions}>
      {challenge.decisions.map(({ text, options, labels }, at) => (
        <label key={text.en}>
          {localize(text)}
          <select
            value={design.options[at] ?? 0}
            onChange={({ target }) => choose(at, target.selectedIndex)}
          >
            {options.map((settings, option) => (
              <option key={settings} value={option}>
                {labels?.[option] ? localize(labels[option]) : describeChoice(t, settings)}
              </option>
            ))}
          </select>
        </label>
      ))}
      {sites.length > 1 && <p>{sites.join(' · ')}</p>}
    </div>
  );
}
