import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { describeChoices } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { openPair } from '../../../store/compare/compare.ts';
import { openDot, opensAtUs, type DotAddress } from '../../../store/manyRuns/manyRuns.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import { useT } from '../../shared/language/useT.ts';
import styles from './Answer.module.css';
import { describeAddress } from './describeRun.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface PickedRunProps {
  readonly many: ManyRuns;
  readonly address: DotAddress;
}

/** Describes one run, and offers to open it or to compare it with the same seed of another choice. */
export function PickedRun({ many, address }: PickedRunProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { choice, inCase, seed } = address;
  const whole = many.runOf(choice, inCase, seed);
  if (whole === null) return null;
  const [names] = describeChoices(t, many.question.choices);
  const others = [...names.keys()].filter((other) => other !== choice);
  const compare = (other: number): void => {
    const variant = many.runOf(other, inCase, seed);
    if (variant !== null) openPair([whole, variant]);
  };
  return (
    <div className={styles.picked} data-no-picture>
      <span>{describeAddress(t, many, address)}</span>
      <Button look="strong" onClick={() => openDot(workspace, address)}>
        {t('runs.openRun', { at: formatClock(opensAtUs(whole), 100_000) })}
      </Button>
      {others.length > 0 && (
        <DropMenu look="plain" trigger={t('runs.compareRun')} hasChevron>
          {others.map((other) => (
            <DropItem key={other} onSelect={() => compare(other)}>
              {t('compare.withChoice', { choice: names[other] })}
            </DropItem>
          ))}
        </DropMenu>
      )}
    </div>
  );
}
