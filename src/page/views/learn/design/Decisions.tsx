import { useId } from 'react';
import type {
  Decision,
  Design,
  DesignChallenge,
} from '../../../../model/formats/lessons/Challenge.ts';
import { useT } from '../../shared/language/useT.ts';
import { describeChoices } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { chooseDesign } from '../../../store/challenge/playChallenge.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Design.module.css';

interface DecisionsProps {
  readonly challenge: DesignChallenge;
  readonly design: Design;
}

/** The settings of a design, each with all of its options in view. */
export function Decisions({ challenge: { decisions }, design }: DecisionsProps) {
  const workspace = useWorkspace();
  const t = useT();
  if (decisions.length === 0) return null;
  return (
    <section className={styles.decisions} aria-label={t('design.settings')}>
      {decisions.map((decision, at) => (
        <Options
          key={at}
          decision={decision}
          chosen={design.options[at] ?? 0}
          onChoose={(option) =>
            void chooseDesign(workspace, { ...design, options: design.options.with(at, option) })
          }
        />
      ))}
    </section>
  );
}

interface OptionsProps {
  readonly decision: Decision;
  readonly chosen: number;
  readonly onChoose: (option: number) => void;
}

function Options({ decision: { text, options, labels }, chosen, onChoose }: OptionsProps) {
  const t = useT();
  const localize = useLocalized();
  const id = useId();
  const [texts, setting] = labels ? [labels.map(localize), ''] : describeChoices(t, options);
  return (
    <div className={styles.decision} role="radiogroup" aria-labelledby={id}>
      <p id={id}>
        <b>{localize(text)}</b> {setting !== '' && <code>{setting}</code>}
      </p>
      <div className={styles.options}>
        {texts.map((label, option) => (
          <label key={option}>
            <input
              type="radio"
              name={id}
              checked={option === chosen}
              onChange={() => onChoose(option)}
            />
            {label}
          </label>
        ))}
      </div>
    </div>
  );
}
